//! Keeps the lectures' pictures in `IndexedDB`, because local storage holds only about 5 MB.

use super::storage::scoped;
use idb::builder::{DatabaseBuilder, ObjectStoreBuilder};
use idb::{ObjectStore, Transaction, TransactionMode};
use js_sys::Promise;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::Blob;

/// It has one store, with a `Blob` under each picture's name.
const DATABASE: &str = "paxoscope.pictures.1";
const STORE: &str = "pictures";

/// The browser has refused the request, for example because its storage is full.
#[derive(Debug)]
pub struct Refused;

impl From<idb::Error> for Refused {
    fn from(_: idb::Error) -> Self {
        Refused
    }
}

async fn begin(mode: TransactionMode) -> Result<(Transaction, ObjectStore), Refused> {
    let builder = DatabaseBuilder::new(&scoped(DATABASE)).add_object_store(ObjectStoreBuilder::new(STORE));
    let database = builder.build().await?;
    let transaction = database.transaction(&[STORE], mode)?;
    database.close();
    let store = transaction.object_store(STORE)?;
    Ok((transaction, store))
}

/// The browser notices only at the commit that its storage is full.
///
/// Awaiting the transaction itself would drop its handlers at the first failed request, while more events follow.
async fn commit(mut transaction: Transaction) -> Result<(), Refused> {
    let end = Promise::new(&mut |resolve, reject| {
        transaction.on_complete(move |_| _ = resolve.call0(&JsValue::NULL));
        transaction.on_abort(move |_| _ = reject.call0(&JsValue::NULL));
    });
    JsFuture::from(end).await.map(drop).map_err(|_| Refused)
}

/// A `Blob` is only a handle, so this reads no picture.
pub async fn read_all() -> Result<Vec<(String, Blob)>, Refused> {
    let (_transaction, store) = begin(TransactionMode::ReadOnly).await?;
    let names = store.get_all_keys(None, None)?.into_future();
    let blobs = store.get_all(None, None)?.into_future();
    let entries = names.await?.into_iter().zip(blobs.await?);
    Ok(entries.filter_map(|(name, blob)| name.as_string().zip(blob.dyn_into().ok())).collect())
}

pub async fn write(pictures: &[(String, Blob)]) -> Result<(), Refused> {
    let (transaction, store) = begin(TransactionMode::ReadWrite).await?;
    for (name, blob) in pictures {
        store.put(blob, Some(&name.into()))?;
    }
    commit(transaction).await
}

pub async fn remove(names: &[String]) -> Result<(), Refused> {
    let (transaction, store) = begin(TransactionMode::ReadWrite).await?;
    for name in names {
        store.delete(JsValue::from(name))?;
    }
    commit(transaction).await
}
