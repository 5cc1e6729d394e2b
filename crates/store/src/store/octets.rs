//! The building blocks of the binary encodings: a version byte, numbers and length-prefixed bytes.
//!
//! Numbers use LEB128: seven bits per byte, lowest first, with the top bit set if another byte follows. Most
//! numbers are small and take one byte.
//!
//! Encodings are canonical: each value has exactly one, and the reader rejects all others. The reader is safe
//! on arbitrary input. It checks each length before it allocates, so its memory use is proportional to the
//! input.

use std::fmt;

use super::Bytes;

/// The room with which an encoding begins. Most requests fit, so that their buffer needn't grow.
const USUAL_BYTES: usize = 256;

/// Encodes values into a buffer.
#[derive(Clone, Debug)]
pub struct Writer {
    pub bytes: Vec<u8>,
}

impl Writer {
    /// Starts an encoding with its version byte.
    pub fn new(version: u8) -> Writer {
        let mut bytes = Vec::with_capacity(USUAL_BYTES);
        bytes.push(version);
        Writer { bytes }
    }

    pub fn byte(&mut self, byte: u8) {
        self.bytes.push(byte);
    }

    /// Writes a number as LEB128.
    pub fn number(&mut self, mut number: u64) {
        while number >= 0x80 {
            self.byte(number as u8 | 0x80);
            number >>= 7;
        }
        self.byte(number as u8);
    }

    /// Writes the length, then the bytes.
    pub fn bytes(&mut self, bytes: &[u8]) {
        self.number(bytes.len() as u64);
        self.bytes.extend_from_slice(bytes);
    }

    /// Writes the number of items, then each item with its length.
    pub fn list<'a>(&mut self, list: impl ExactSizeIterator<Item = &'a Bytes>) {
        self.number(list.len() as u64);
        list.for_each(|bytes| self.bytes(bytes));
    }
}

/// Decodes what a [`Writer`] wrote.
#[derive(Clone, Debug)]
pub struct Reader<'a> {
    bytes: &'a [u8],
    position: usize,
}

impl<'a> Reader<'a> {
    /// Reads the version byte, and fails unless it is `version`.
    pub fn new(bytes: &'a [u8], version: u8) -> Result<Reader<'a>, WireError> {
        let mut reader = Reader { bytes, position: 0 };
        match reader.byte()? {
            found if found == version => Ok(reader),
            found => Err(reader.wrong(format!("version {found}, and only {version} is known"))),
        }
    }

    pub fn byte(&mut self) -> Result<u8, WireError> {
        let byte = self.bytes.get(self.position).copied().ok_or_else(|| self.wrong("cut short"))?;
        self.position += 1;
        Ok(byte)
    }

    /// Reads a LEB128 number. Rejects overflow and padding.
    pub fn number(&mut self) -> Result<u64, WireError> {
        let mut number = 0;
        for shift in (0..64).step_by(7) {
            let byte = self.byte()?;
            let bits = u64::from(byte & 0x7f);
            if bits << shift >> shift != bits || (byte == 0 && shift > 0) {
                return Err(self.wrong("a number that is too large or too long"));
            }
            number |= bits << shift;
            if byte < 0x80 {
                return Ok(number);
            }
        }
        Err(self.wrong("a number that is too large or too long"))
    }

    /// Reads length-prefixed bytes.
    pub fn bytes(&mut self) -> Result<&'a [u8], WireError> {
        let length = self.number()?;
        let rest = &self.bytes[self.position..];
        let bytes = usize::try_from(length).ok().and_then(|length| rest.get(..length));
        let bytes = bytes.ok_or_else(|| self.wrong("cut short"))?;
        self.position += bytes.len();
        Ok(bytes)
    }

    /// Reads a list written by [`Writer::list`].
    pub fn list(&mut self) -> Result<Vec<Bytes>, WireError> {
        (0..self.number()?).map(|_| Ok(self.bytes()?.to_vec())).collect()
    }

    /// Fails if any input is left.
    pub fn end(&self) -> Result<(), WireError> {
        if self.position == self.bytes.len() { Ok(()) } else { Err(self.wrong("more than was expected")) }
    }

    /// Creates an error at the current position.
    pub fn wrong(&self, message: impl Into<String>) -> WireError {
        WireError { at: self.position, message: message.into() }
    }
}

/// A decoding error.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct WireError {
    /// Number of bytes read before the error was detected.
    pub at: usize,
    pub message: String,
}

impl fmt::Display for WireError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "byte {}: {}", self.at, self.message)
    }
}

impl std::error::Error for WireError {}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn written(write: impl FnOnce(&mut Writer)) -> Vec<u8> {
        let mut writer = Writer::new(1);
        write(&mut writer);
        writer.bytes[1..].to_vec()
    }

    #[test]
    fn a_number_takes_as_many_bytes_as_it_needs() {
        let check = |number: u64, bytes: &[u8]| assert_eq!(written(|writer| writer.number(number)), bytes);
        check(0, b"\x00");
        check(127, b"\x7f");
        check(128, b"\x80\x01");
        check(300, b"\xac\x02");
        check(u64::MAX, b"\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01");
    }

    #[test]
    fn malformed_numbers_are_rejected() {
        let check = |bytes: &[u8], error: &str| {
            let bytes = [&[1], bytes].concat();
            assert_eq!(Reader::new(&bytes, 1).unwrap().number().unwrap_err().to_string(), error);
        };
        check(b"", "byte 1: cut short");
        check(b"\x80", "byte 2: cut short");
        check(b"\x80\x00", "byte 3: a number that is too large or too long");
        check(b"\xff\xff\xff\xff\xff\xff\xff\xff\xff\x02", "byte 11: a number that is too large or too long");
        check(b"\xff\xff\xff\xff\xff\xff\xff\xff\xff\x81", "byte 11: a number that is too large or too long");
    }

    #[test]
    fn a_length_beyond_the_input_is_rejected() {
        let check = |length: u64| {
            let mut writer = Writer::new(1);
            writer.number(length);
            writer.byte(0);
            assert!(Reader::new(&writer.bytes, 1).unwrap().bytes().is_err());
            assert!(Reader::new(&writer.bytes, 1).unwrap().list().is_err());
        };
        check(2);
        check(1 << 32);
        check(u64::MAX);
    }

    proptest! {
        #[test]
        fn values_round_trip(number: u64, bytes: Vec<u8>, list: Vec<Vec<u8>>) {
            let mut writer = Writer::new(7);
            writer.number(number);
            writer.bytes(&bytes);
            writer.list(list.iter());
            let mut reader = Reader::new(&writer.bytes, 7).unwrap();
            prop_assert_eq!(reader.number(), Ok(number));
            prop_assert_eq!(reader.bytes(), Ok(bytes.as_slice()));
            prop_assert_eq!(reader.list(), Ok(list));
            prop_assert_eq!(reader.end(), Ok(()));
        }

        #[test]
        fn number_encodings_are_canonical(bytes in prop::collection::vec(any::<u8>(), 0..12)) {
            let framed = [&[1], &bytes[..]].concat();
            let mut reader = Reader::new(&framed, 1).unwrap();
            if let Ok(number) = reader.number() {
                let again = written(|writer| writer.number(number));
                prop_assert!(bytes.starts_with(&again));
            }
        }
    }
}
