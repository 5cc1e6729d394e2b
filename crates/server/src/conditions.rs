//! The headers that change what a request means. Each is honoured or refused, because ignoring one would lose data.

use axum::http::{HeaderMap, Method, StatusCode, header};

use super::client::HttpError;

/// Refuses the headers that a request's route wouldn't honour.
pub fn check(method: &Method, path: &str, headers: &HeaderMap) -> Result<(), HttpError> {
    let (is_key, is_read) = (path.starts_with("/kv/"), method.is_safe());
    for (name, value) in headers {
        let is_honoured = match *name {
            // Ranges and dates only save a reader some bytes, and no response has a tag to compare.
            _ if is_read && !is_key => true,
            header::IF_MATCH => is_key && value == "*",
            header::IF_NONE_MATCH if is_read => value != "*",
            header::IF_NONE_MATCH => {
                is_key && value == "*" && method != Method::DELETE && !headers.contains_key(header::IF_MATCH)
            }
            header::IF_MODIFIED_SINCE | header::IF_RANGE | header::RANGE | header::CONTENT_RANGE => is_read,
            header::IF_UNMODIFIED_SINCE => false,
            header::CONTENT_ENCODING if !is_read && value != "identity" => {
                let why = "not done: the header content-encoding is not supported; send the body as it is";
                return Err(HttpError(StatusCode::UNSUPPORTED_MEDIA_TYPE, why.into()));
            }
            _ => true,
        };
        if !is_honoured {
            return Err(HttpError::invalid(format!(
                "not done: the header {name} is not supported in this request. `PUT /kv/KEY` takes `If-Match: *` \
                 or `If-None-Match: *`, and `IFEQ` after `SET` or `DELEX` at /do compares values"
            )));
        }
    }
    Ok(())
}

/// Returns whether a key must exist or must be absent, or `None` if the request has no condition.
pub(crate) fn must_exist(headers: &HeaderMap) -> Option<bool> {
    let has = |name| headers.contains_key(name);
    (has(header::IF_MATCH) || has(header::IF_NONE_MATCH)).then(|| has(header::IF_MATCH))
}
