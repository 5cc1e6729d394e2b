//! Reads requests and writes replies in RESP.

use std::borrow::Cow;

use redis_protocol::resp2::types::{OwnedFrame as Frame2, Resp2Frame};
use redis_protocol::resp3::types::{OwnedFrame as Frame3, Resp3Frame};
use redis_protocol::{resp2, resp3};

use crate::listener::MAX_REQUEST_BYTES;
use crate::pipeline::MAX_SKIPPED_BYTES;
use crate::store::Bytes;

#[derive(Clone, Copy)]
pub enum Version {
    Two = 2,
    Three = 3,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Reply {
    Simple(Cow<'static, str>),
    Error(String),
    Integer(i64),
    Bulk(Bytes),
    Null,
    Array(Vec<Reply>),
    Map(Vec<(Bytes, Reply)>),
}

impl Reply {
    pub const OK: Reply = Reply::Simple(Cow::Borrowed("OK"));

    pub fn encode(self, version: Version) -> Vec<u8> {
        let mut bytes;
        let length = match version {
            Version::Two => {
                let frame = self.into_resp2();
                bytes = vec![0; frame.encode_len(false)];
                resp2::encode::encode(&mut bytes, &frame, false)
            }
            Version::Three => {
                let frame = self.into_resp3();
                bytes = vec![0; frame.encode_len(false)];
                resp3::encode::complete::encode(&mut bytes, &frame, false)
            }
        };
        bytes.truncate(length.expect("the buffer is as long as the frame"));
        bytes
    }

    fn into_resp2(self) -> Frame2 {
        match self {
            Reply::Simple(text) => Frame2::SimpleString(text.as_bytes().into()),
            Reply::Error(text) => Frame2::Error(one_line(&text)),
            Reply::Integer(number) => Frame2::Integer(number),
            Reply::Bulk(bytes) => Frame2::BulkString(bytes),
            Reply::Null => Frame2::Null,
            Reply::Array(items) => Frame2::Array(items.into_iter().map(Reply::into_resp2).collect()),
            Reply::Map(pairs) => {
                Reply::Array(pairs.into_iter().flat_map(|(key, value)| [Reply::Bulk(key), value]).collect())
                    .into_resp2()
            }
        }
    }

    fn into_resp3(self) -> Frame3 {
        let attributes = None;
        match self {
            Reply::Simple(text) => Frame3::SimpleString { data: text.as_bytes().into(), attributes },
            Reply::Error(text) => Frame3::SimpleError { data: one_line(&text), attributes },
            Reply::Integer(data) => Frame3::Number { data, attributes },
            Reply::Bulk(data) => Frame3::BlobString { data, attributes },
            Reply::Null => Frame3::Null,
            Reply::Array(items) => {
                Frame3::Array { data: items.into_iter().map(Reply::into_resp3).collect(), attributes }
            }
            Reply::Map(pairs) => {
                let pairs =
                    pairs.into_iter().map(|(key, value)| (Reply::Bulk(key).into_resp3(), value.into_resp3()));
                Frame3::Map { data: pairs.collect(), attributes }
            }
        }
    }
}

fn one_line(text: &str) -> String {
    text.replace(['\r', '\n'], " ")
}

/// The words of a request.
#[derive(Debug, PartialEq)]
pub struct Request {
    pub words: Vec<Bytes>,
    /// If true, only the words before the limit are there, which may be none.
    pub is_too_large: bool,
}

/// Splits a stream into requests.
///
/// The library isn't used for this: it would follow nested arrays until the stack overflows, and can't skip a word.
#[derive(Default)]
pub struct Decoder {
    buffer: Vec<u8>,
    /// How far the buffer was read.
    read: usize,
    words: Vec<Bytes>,
    missing_words: usize,
    /// The size of the current request so far.
    request_bytes: usize,
    /// What is yet to come of a word in a request that is too large.
    bytes_to_skip: usize,
}

impl Decoder {
    /// Returns the buffer to which more bytes are to be appended.
    pub fn buffer(&mut self) -> &mut Vec<u8> {
        self.buffer.drain(..std::mem::take(&mut self.read));
        &mut self.buffer
    }

    /// Whether no request has begun.
    pub fn is_empty(&self) -> bool {
        self.read == self.buffer.len() && self.missing_words == 0 && self.bytes_to_skip == 0
    }

    /// Returns the next request, or `None` if more bytes are needed.
    ///
    /// One that is too large is returned as soon as that is known, and its rest is skipped.
    pub fn next(&mut self) -> Result<Option<Request>, String> {
        loop {
            let skipped = self.bytes_to_skip.min(self.buffer.len() - self.read);
            (self.read, self.bytes_to_skip) = (self.read + skipped, self.bytes_to_skip - skipped);
            if self.missing_words == 0 {
                self.request_bytes = 0;
            }
            let was_too_large = self.request_bytes > MAX_REQUEST_BYTES;
            let Some(length) = if self.missing_words == 0 { self.read_line() } else { self.read_word() }?
            else {
                let may_end = self.buffer.len() - self.read <= MAX_REQUEST_BYTES;
                return may_end.then_some(None).ok_or_else(describe_size_limit);
            };
            self.read += length;
            self.request_bytes = self.request_bytes.saturating_add(length + self.bytes_to_skip);
            let is_too_large = self.request_bytes > MAX_REQUEST_BYTES;
            if !was_too_large && (is_too_large || self.missing_words == 0 && !self.words.is_empty()) {
                return Ok(Some(Request { words: std::mem::take(&mut self.words), is_too_large }));
            }
        }
    }

    /// Reads the length of an array, or a whole command as one types it in telnet.
    fn read_line(&mut self) -> Result<Option<usize>, String> {
        let rest = &self.buffer[self.read..];
        let Some(end) = rest.iter().position(|byte| *byte == b'\n') else { return Ok(None) };
        let line = rest[..end].trim_ascii();
        if let Some(count) = line.strip_prefix(b"*") {
            self.missing_words =
                String::from_utf8_lossy(count).parse().map_err(|_| "invalid array length")?;
        } else if line.windows(6).any(|part| part == b" HTTP/") || !line.iter().all(|byte| *byte >= b' ') {
            // A web page can send HTTP or TLS to any port, with commands in what follows.
            return Err("this port speaks Redis' protocol, not HTTP".into());
        } else if line.contains(&b'"') || line.contains(&b'\'') {
            return Err("quotes are not read in inline commands; use redis-cli".into());
        } else {
            self.words =
                line.split(|byte| *byte == b' ').filter(|word| !word.is_empty()).map(Vec::from).collect();
        }
        Ok(Some(end + 1))
    }

    /// Reads a bulk string, or only its length if it is to be skipped.
    fn read_word(&mut self) -> Result<Option<usize>, String> {
        let rest = &self.buffer[self.read..];
        if rest.first().is_some_and(|byte| *byte != b'$') {
            return Err("expected a bulk string".into());
        }
        let Some(end) = rest.iter().position(|byte| *byte == b'\n') else { return Ok(None) };
        let digits = String::from_utf8_lossy(&rest[1..end]);
        let length: usize = digits.trim_end().parse().map_err(|_| "invalid length of a bulk string")?;
        if length > MAX_SKIPPED_BYTES {
            return Err(describe_size_limit());
        }
        let (start, whole) = (end + 1, end + 1 + length + 2);
        if self.request_bytes.saturating_add(whole) > MAX_REQUEST_BYTES {
            (self.bytes_to_skip, self.missing_words) = (length + 2, self.missing_words - 1);
            return Ok(Some(start));
        }
        let Some(word) = rest.get(start..whole) else { return Ok(None) };
        self.words.push(word.strip_suffix(b"\r\n").ok_or("a bulk string is longer than it says")?.into());
        self.missing_words -= 1;
        Ok(Some(whole))
    }
}

pub(crate) fn describe_size_limit() -> String {
    format!("a request may have at most {} KiB", MAX_REQUEST_BYTES >> 10)
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::prelude::*;
    use proptest::sample::select;

    use super::*;

    fn requests(bytes: &[u8], chunk: usize) -> Result<Vec<Vec<Bytes>>, String> {
        let (mut decoder, mut requests) = (Decoder::default(), Vec::new());
        for chunk in bytes.chunks(chunk) {
            decoder.buffer().extend(chunk);
            while let Some(request) = decoder.next()? {
                requests.push(if request.is_too_large { vec![b"too large".into()] } else { request.words });
            }
        }
        Ok(requests)
    }

    /// Generates random bytes among pieces of the protocol, without which the first line would end most inputs.
    fn noise() -> impl Strategy<Value = Vec<u8>> {
        let pieces = "*|$|\r\n|\n|0|-1|a |*1\r\n|*2\r\n$1\r\na\r\n|$0\r\n\r\n|$2\r\n|$200000\r\n|$18446744073709551615\r\n";
        let pieces: Vec<Vec<u8>> = pieces.split('|').map(Vec::from).collect();
        vec(prop_oneof![8 => select(pieces), 1 => vec(any::<u8>(), 0..8)], 0..12)
            .prop_map(|parts| parts.concat())
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(2_000))]

        #[test]
        fn random_bytes_give_one_result_however_they_are_split(bytes in noise(), chunk in 1..9_usize) {
            prop_assert_eq!(requests(&bytes, chunk), requests(&bytes, usize::MAX));
        }

        #[test]
        fn words_of_random_bytes_arrive_unchanged(words in vec(noise(), 1..4), chunk in 1..40_usize) {
            let bytes = Reply::Array(words.iter().cloned().map(Reply::Bulk).collect()).encode(Version::Two);
            prop_assert_eq!(requests(&bytes, chunk), Ok(vec![words]));
        }
    }

    #[test]
    fn requests_are_the_same_however_they_are_split() {
        let bytes = b"*2\r\n$3\r\nGET\r\n$4\r\na\r\nb\r\n\r\n*0\r\nPING  x\r\n";
        for chunk in 1..=bytes.len() {
            assert_eq!(requests(bytes, chunk).unwrap(), [[&b"GET"[..], b"a\r\nb"], [b"PING", b"x"]]);
        }
    }

    #[test]
    fn a_request_that_is_too_large_is_reported_once_and_skipped() {
        let word = |length: usize| format!("${length}\r\n{}\r\n", "\n".repeat(length));
        let (long, many) = (word(200_000) + &word(1) + &word(200_000), word(1).repeat(50_000));
        let bytes = format!("*3\r\n{long}PING\r\n*50000\r\n{many}*1\r\n{}PING\r\n", word(200_000));
        for chunk in [1, 7, 16_384, usize::MAX] {
            let expected = ["too large", "PING", "too large", "too large", "PING"].map(|it| [it.as_bytes()]);
            assert_eq!(requests(bytes.as_bytes(), chunk).unwrap(), expected);
        }
        assert!(requests(b"*1\r\n$99999999999\r\n", 1).unwrap_err().contains("at most"));
        assert!(requests(b"*1\r\n$1\r\nab\r\n", 1).unwrap_err().contains("longer"));
    }

    #[test]
    fn nested_and_endless_requests_are_refused() {
        assert!(requests(&b"*1\r\n".repeat(30_000), usize::MAX).unwrap_err().contains("bulk"));
        assert!(requests(&vec![b'x'; 200_000], 10_000).unwrap_err().contains("at most"));
    }

    #[test]
    fn integers_of_every_length_are_encoded() {
        let powers = (0..19).map(|exponent| 10_i64.pow(exponent));
        for number in powers.flat_map(|it| [it - 1, it, -it, 1 - it]).chain([i64::MIN, i64::MAX]) {
            for version in [Version::Two, Version::Three] {
                assert_eq!(Reply::Integer(number).encode(version), format!(":{number}\r\n").as_bytes());
            }
        }
    }
}
