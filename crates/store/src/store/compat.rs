//! An alternative encoding of three commands, compatible with a simple cache protocol.
//!
//! The first byte is the command's code. Lengths and times are 32-bit little-endian numbers:
//!
//! ```text
//! SET    1, length of key, key, length of value, value, TTL in milliseconds or 0 for none
//! GET    2, length of key, key
//! JOIN   3, length of server id, id, length of address, address
//! ```
//!
//! The decoder is safe on arbitrary input: it checks each length before it allocates.

use super::{Bytes, Command, WireError};

/// A command of the cache protocol.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Compat {
    /// Sets a key. `ttl` is in milliseconds; 0 means that the key does not expire.
    Set { key: Bytes, value: Bytes, ttl: u32 },
    /// Reads a key.
    Get { key: Bytes },
    /// Asks to add a server to the cluster.
    Join { id: Bytes, address: Bytes },
}

impl Compat {
    /// Converts a command of the store. Returns `None` if this encoding cannot express the command or its
    /// TTL.
    pub fn of(command: &Command) -> Option<Compat> {
        match command {
            Command::Set { key, value, ttl } => {
                let millis =
                    ttl.map_or(Some(0), |micros| micros.is_multiple_of(1000).then_some(micros / 1000));
                Some(Compat::Set {
                    key: key.clone(),
                    value: value.clone(),
                    ttl: u32::try_from(millis?).ok()?,
                })
            }
            Command::Get { key } => Some(Compat::Get { key: key.clone() }),
            _ => None,
        }
    }

    /// Converts to a command of the store. Returns `None` for `Join`.
    pub fn command(&self) -> Option<Command> {
        Some(match self {
            Compat::Set { key, value, ttl } => {
                let ttl = Some(u64::from(*ttl) * 1000).filter(|micros| *micros > 0);
                Command::Set { key: key.clone(), value: value.clone(), ttl }
            }
            Compat::Get { key } => Command::Get { key: key.clone() },
            Compat::Join { .. } => return None,
        })
    }

    pub fn encode(&self) -> Vec<u8> {
        match self {
            Compat::Set { key, value, ttl } => {
                [vec![1], framed(key), framed(value), ttl.to_le_bytes().to_vec()].concat()
            }
            Compat::Get { key } => [vec![2], framed(key)].concat(),
            Compat::Join { id, address } => [vec![3], framed(id), framed(address)].concat(),
        }
    }

    /// Decodes a command.
    ///
    /// # Errors
    /// If the bytes are not exactly one valid command.
    pub fn decode(bytes: &[u8]) -> Result<Compat, WireError> {
        let mut cursor = Cursor { bytes, position: 0 };
        let read = match cursor.take(1)?[0] {
            1 => Compat::Set { key: cursor.framed()?, value: cursor.framed()?, ttl: cursor.number()? },
            2 => Compat::Get { key: cursor.framed()? },
            3 => Compat::Join { id: cursor.framed()?, address: cursor.framed()? },
            other => return Err(cursor.error(format!("no command has the code {other}"))),
        };
        if cursor.position == bytes.len() {
            Ok(read)
        } else {
            Err(cursor.error("more than was expected".into()))
        }
    }
}

/// Prefixes bytes with their length.
fn framed(bytes: &[u8]) -> Vec<u8> {
    // The store's keys and values are far shorter than `u32::MAX`.
    let length = u32::try_from(bytes.len()).unwrap_or(u32::MAX);
    [&length.to_le_bytes(), bytes].concat()
}

/// A position in the input.
struct Cursor<'a> {
    bytes: &'a [u8],
    position: usize,
}

impl<'a> Cursor<'a> {
    fn take(&mut self, count: usize) -> Result<&'a [u8], WireError> {
        let found = self.bytes[self.position..].get(..count).ok_or_else(|| self.error("cut short".into()))?;
        self.position += count;
        Ok(found)
    }

    fn number(&mut self) -> Result<u32, WireError> {
        let bytes = self.take(4)?;
        Ok(bytes.iter().rev().fold(0, |number, byte| number << 8 | u32::from(*byte)))
    }

    fn framed(&mut self) -> Result<Bytes, WireError> {
        let length = self.number()?;
        let length = usize::try_from(length).map_err(|_| self.error("cut short".into()))?;
        Ok(self.take(length)?.to_vec())
    }

    fn error(&self, message: String) -> WireError {
        WireError { at: self.position, message }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::store::random;

    fn of(line: &str) -> Option<Compat> {
        Compat::of(&Command::parse(&random::words(line)).unwrap())
    }

    #[test]
    fn commands_have_the_documented_encoding() {
        let check = |compat: Compat, bytes: &[u8]| {
            assert_eq!(compat.encode(), bytes);
            assert_eq!(Compat::decode(bytes), Ok(compat));
        };
        check(of("SET x 12").unwrap(), b"\x01\x01\0\0\0x\x02\0\0\x0012\0\0\0\0");
        check(of("SET x 1 TTL 500ms").unwrap(), b"\x01\x01\0\0\0x\x01\0\0\x001\xf4\x01\0\0");
        check(of("GET key").unwrap(), b"\x02\x03\0\0\0key");
        let join = Compat::Join { id: b"S4".into(), address: b"10.0.0.4:80".into() };
        check(join, b"\x03\x02\0\0\0S4\x0b\0\0\x0010.0.0.4:80");
    }

    #[test]
    fn unsupported_commands_are_not_converted() {
        assert_eq!(of("SET x 1 TTL 1500us"), None);
        assert_eq!(of("DEL x"), None);
        assert!(of("SET x 1 TTL 3600s").is_some());
    }

    #[test]
    fn decoding_errors_give_position_and_reason() {
        let check = |bytes: &[u8], error: &str| {
            assert_eq!(Compat::decode(bytes).unwrap_err().to_string(), error);
        };
        check(b"", "byte 0: cut short");
        check(b"\x04", "byte 1: no command has the code 4");
        check(b"\x02\x01\0\0", "byte 1: cut short");
        check(b"\x02\xff\xff\xff\xffx", "byte 5: cut short");
        check(b"\x02\x01\0\0\0xy", "byte 6: more than was expected");
    }

    proptest! {
        #[test]
        fn commands_round_trip(command in random::command()) {
            if let Some(compat) = Compat::of(&command) {
                prop_assert_eq!(Compat::decode(&compat.encode()), Ok(compat.clone()));
                prop_assert_eq!(compat.command(), Some(command));
            }
        }

        #[test]
        fn arbitrary_bytes_are_rejected_or_canonical(bytes: Vec<u8>, code in 1..4u8) {
            let bytes = [&[code], &bytes[..]].concat();
            if let Ok(compat) = Compat::decode(&bytes) {
                prop_assert_eq!(compat.encode(), bytes);
            }
        }
    }
}
