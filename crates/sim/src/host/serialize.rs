//! Lets serde write the store's types in the store's own versioned encodings.

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::raft::bulk_bytes;
use crate::store::{Command, Request, Store, decode_request, encode_request};

impl Serialize for Store {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_bytes(&self.to_snapshot())
    }
}

impl<'de> Deserialize<'de> for Store {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Store, D::Error> {
        Store::from_snapshot(&bulk_bytes::deserialize::<D, Vec<u8>>(deserializer)?).map_err(Error::custom)
    }
}

impl Serialize for Command {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_bytes(&encode_request(&Request::without_session(self.clone())))
    }
}

impl<'de> Deserialize<'de> for Command {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Command, D::Error> {
        let request = decode_request(&bulk_bytes::deserialize::<D, Vec<u8>>(deserializer)?);
        request.map(|request| request.command).map_err(Error::custom)
    }
}
