//! Opens dropped files and folders: as what a class has handed in, or else the first file as a run.

use std::collections::BTreeMap;

use js_sys::{Array, Function, Promise, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DataTransfer, File, FileList};
use yew::Callback;

use crate::lesson::pasted::{MAX_FILE_BYTES, MAX_FILES, Obstacle, Rejection, Source, Unpacker};
use crate::ui::browser::fetching::decode;
use crate::ui::browser::turns::finish_in_turns;
use crate::ui::browser::{document, run_files};
use crate::ui::state::features::result_codes::state::MarksAction;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::reply::Ticket;
use crate::words::language::phrase;

/// What a path in a folder leads to.
enum Member {
    File(File),
    Folder,
    Unreadable,
}

/// The members of a folder by their paths, which begin with the folder's name.
type Members = BTreeMap<String, Member>;

/// Opens what was dropped. The browser gives its folders only during the event.
pub(crate) fn open_dropped(data: &DataTransfer, send: Callback<Msg>) {
    let mut files = Vec::new();
    let mut folders = Vec::new();
    for item in Array::from(&get(data, "items")) {
        match call(&item, "webkitGetAsEntry") {
            Ok(entry) if get(&entry, "isDirectory").is_truthy() => folders.push(entry),
            _ => files.extend(call(&item, "getAsFile").and_then(JsCast::dyn_into::<File>)),
        }
    }
    spawn_local(async move {
        let mut listed = Vec::new();
        for folder in folders {
            listed.push((get(&folder, "name").as_string().unwrap_or_default(), list_folder(folder).await));
        }
        open(files, listed, send).await;
    });
}

/// Opens the files of a file field, or the folder that was chosen in it.
pub(crate) fn open_chosen(list: &FileList, send: Callback<Msg>) {
    let mut files = Vec::new();
    let mut folders: BTreeMap<String, Members> = BTreeMap::new();
    for file in (0..list.length()).filter_map(|position| list.item(position)) {
        let path = get(&file, "webkitRelativePath").as_string().unwrap_or_default();
        match path.split_once('/') {
            Some((name, _)) => {
                _ = folders.entry(name.into()).or_default().insert(path.clone(), Member::File(file))
            }
            None => files.push(file),
        }
    }
    spawn_local(open(files, folders.into_iter().collect(), send));
}

/// Adds everything to the marks if those are on the screen, or if it has a hand-in and could be no single run.
async fn open(files: Vec<File>, folders: Vec<(String, Members)>, send: Callback<Msg>) {
    let shows_marks = document().query_selector(".class-results").is_ok_and(|found| found.is_some());
    let is_one_text =
        folders.is_empty() && files.len() == 1 && !files[0].name().to_lowercase().ends_with(".zip");
    let mut sources = Vec::new();
    if shows_marks || !is_one_text {
        for file in &files {
            let source = match read_bytes(file).await {
                Ok(bytes) => finish_in_turns(Source::unpack(&file.name(), &bytes, decode)).await,
                Err(why) => Err(Rejection::Unread(why)),
            };
            add(&mut sources, &file.name(), source);
        }
        for (name, members) in &folders {
            add(&mut sources, name, read_folder(name, members).await);
        }
    }
    let is_class = shows_marks || !folders.is_empty() || sources.iter().flatten().any(Source::has_hand_in);
    match files.into_iter().next() {
        _ if is_class && !sources.is_empty() => send.emit(MarksAction::AddFiles(sources).into()),
        Some(first) => run_files::import(first, Ticket::Page, send),
        None => {}
    }
}

/// Adds a source. A refused one gives a message, and stays in the list as a file that wasn't read.
fn add(sources: &mut Vec<Result<Source, String>>, name: &str, source: Result<Source, Rejection>) {
    if let Err(why) = source {
        sources.push(Err(phrase!("codes.file.unread", name = name, why = why.describe()).to_string()));
    }
    sources.push(Ok(source.unwrap_or_else(|why| Source::from_rejection(name, why))));
}

async fn read_folder(name: &str, members: &Members) -> Result<Source, Rejection> {
    if members.len() > MAX_FILES {
        return Err(Rejection::Files);
    }
    let mut unpacker = Unpacker::new(name, decode);
    for (path, member) in members {
        let bytes = match member {
            Member::File(file) => read_bytes(file).await,
            Member::Unreadable => Err(Obstacle::Broken),
            Member::Folder => {
                unpacker.add_folder(path)?;
                continue;
            }
        };
        finish_in_turns(unpacker.add_file(path, bytes.as_deref().map_err(|why| *why))).await?;
    }
    Ok(unpacker.finish())
}

async fn read_bytes(file: &File) -> Result<Vec<u8>, Obstacle> {
    if file.size() > MAX_FILE_BYTES as f64 {
        return Err(Obstacle::TooLarge);
    }
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(|_| Obstacle::Broken)?;
    Ok(Uint8Array::new(&buffer).to_vec())
}

/// Lists a `FileSystemDirectoryEntry` and its subfolders, and stops soon after [`MAX_FILES`].
async fn list_folder(folder: JsValue) -> Members {
    let mut members = Members::new();
    let mut waiting = vec![folder];
    while let Some(entry) = waiting.pop().filter(|_| members.len() <= MAX_FILES) {
        let path = get(&entry, "fullPath").as_string().unwrap_or_default().trim_start_matches('/').to_owned();
        let member = match get(&entry, "isDirectory").is_truthy() {
            true => list_entries(&entry, &mut waiting).await.map(|()| Member::Folder),
            false => call_back(&entry, "file").await.map(|file| Member::File(file.unchecked_into())),
        };
        members.insert(path, member.unwrap_or(Member::Unreadable));
    }
    members
}

/// Appends a folder's entries. Chromium gives them a hundred at a time.
async fn list_entries(folder: &JsValue, entries: &mut Vec<JsValue>) -> Result<(), JsValue> {
    let reader = call(folder, "createReader")?;
    loop {
        let batch = Array::from(&call_back(&reader, "readEntries").await?);
        if batch.length() == 0 {
            return Ok(());
        }
        entries.extend(batch);
    }
}

fn get(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

fn call(object: &JsValue, method: &str) -> Result<JsValue, JsValue> {
    get(object, method).dyn_into::<Function>()?.call0(object)
}

/// Calls a method that takes one callback for its result and one for an error.
async fn call_back(object: &JsValue, method: &str) -> Result<JsValue, JsValue> {
    let method: Function = get(object, method).dyn_into()?;
    let promise = Promise::new(&mut |resolve, reject| {
        if let Err(error) = method.call2(object, &resolve, &reject) {
            let _ = reject.call1(&JsValue::NULL, &error);
        }
    });
    JsFuture::from(promise).await
}
