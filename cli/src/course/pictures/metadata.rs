//! Removes a picture's metadata, such as its author, place, comments and thumbnail. The pixels are not encoded again, and the
//! colour profile and orientation stay.

use anyhow::{Context, Result, bail};
use exif::experimental::Writer;
use exif::{Field, In, Tag, Value};
use imagesize::ImageType;
use img_parts::jpeg::{Jpeg, JpegSegment, markers};
use img_parts::png::Png;
use img_parts::webp::WebP;
use img_parts::{Bytes, ImageEXIF};
use mp4_atom::{Atom, Iinf, Iloc, Meta, ReadAtom, ReadFrom};
use std::io::{Cursor, Seek};

/// The chunks that affect how a picture looks.
const PNG_CHUNKS: &str =
    "IHDR PLTE IDAT IEND tRNS gAMA cHRM sRGB iCCP cICP mDCV cLLI sBIT bKGD pHYs acTL fcTL fdAT";
const WEBP_CHUNKS: [&[u8; 4]; 7] = [b"VP8 ", b"VP8L", b"VP8X", b"ALPH", b"ANIM", b"ANMF", b"ICCP"];

/// The type follows from the bytes, as it does in a browser.
pub fn without_metadata(bytes: Vec<u8>) -> Result<Vec<u8>> {
    match imagesize::image_type(&bytes) {
        Ok(ImageType::Png) => png(bytes.into()),
        Ok(ImageType::Jpeg) => jpeg(bytes.into()),
        Ok(ImageType::Webp) => webp(bytes.into()),
        Ok(ImageType::Gif) => gif(&bytes),
        Ok(_) => avif(bytes),
        Err(_) => super::svg::without_metadata(&bytes),
    }
}

/// Returns Exif data that has only the orientation of the given data, if that has one.
fn orientation(exif: Option<Bytes>) -> Option<Bytes> {
    let mut reader = exif::Reader::new();
    let read = reader.continue_on_error(true).read_raw(exif?.to_vec());
    let exif = read.or_else(|error| error.distill_partial_result(drop)).ok()?;
    let value = exif.get_field(Tag::Orientation, In::PRIMARY)?.value.get_uint(0)?;
    exif_with_orientation(value.try_into().ok()?).ok().map(Bytes::from)
}

fn exif_with_orientation(orientation: u16) -> Result<Vec<u8>> {
    let field = Field { tag: Tag::Orientation, ifd_num: In::PRIMARY, value: Value::Short(vec![orientation]) };
    let mut writer = Writer::new();
    writer.push_field(&field);
    let mut bytes = Cursor::new(Vec::new());
    writer.write(&mut bytes, false)?;
    Ok(bytes.into_inner())
}

fn png(bytes: Bytes) -> Result<Vec<u8>> {
    let mut png = Png::from_bytes(bytes)?;
    let exif = orientation(png.exif());
    png.chunks_mut().retain(|chunk| PNG_CHUNKS.split(' ').any(|kind| kind.as_bytes() == chunk.kind()));
    png.set_exif(exif);
    Ok(png.encoder().bytes().into())
}

fn webp(bytes: Bytes) -> Result<Vec<u8>> {
    let mut webp = WebP::from_bytes(bytes)?;
    let exif = orientation(webp.exif());
    webp.chunks_mut().retain(|chunk| WEBP_CHUNKS.contains(&&chunk.id()));
    webp.set_exif(exif);
    Ok(webp.encoder().bytes().into())
}

fn jpeg(bytes: Bytes) -> Result<Vec<u8>> {
    const START: [u8; 2] = [markers::P, markers::SOI];
    const END: [u8; 2] = [markers::P, markers::EOI];
    let mut jpeg = Jpeg::from_bytes(bytes.clone())?;
    let exif = orientation(jpeg.exif());
    // The library leaves everything after the first scan unread. That may be comments, or a phone's video.
    let mut rest = bytes;
    while let Some(scan) = jpeg.segments_mut().pop_if(|segment| segment.has_entropy()) {
        let data = rest.slice(rest.len() - (scan.len_with_entropy() - scan.len())..);
        let is_marker =
            |pair: &[u8]| pair[0] == markers::P && !matches!(pair[1], 0 | markers::RST0..=markers::RST7);
        let length = data.windows(2).position(is_marker).unwrap_or(data.len());
        rest = [&START, &data[length..], &END].concat().into();
        let later = Jpeg::from_bytes(rest.clone())?.segments().clone();
        let has_another_scan = later.last().is_some_and(JpegSegment::has_entropy);
        let end: &[u8] = if has_another_scan { &[] } else { &END };
        let data = [&data[..length], end].concat().into();
        jpeg.segments_mut().push(JpegSegment::new_with_entropy(scan.marker(), scan.contents().clone(), data));
        if !has_another_scan {
            break;
        }
        jpeg.segments_mut().extend(later);
    }
    jpeg.segments_mut().retain(|segment| match segment.marker() {
        markers::APP0 => segment.contents().starts_with(b"JFIF\0"),
        markers::APP2 => segment.contents().starts_with(b"ICC_PROFILE\0"),
        markers::APP14 => segment.contents().starts_with(b"Adobe"),
        marker => !matches!(marker, markers::APP0..=markers::APP15 | markers::COM),
    });
    jpeg.set_exif(exif);
    Ok(jpeg.encoder().bytes().into())
}

fn gif(bytes: &[u8]) -> Result<Vec<u8>> {
    let mut options = gif::DecodeOptions::new();
    options.skip_frame_decoding(true);
    let mut decoder = options.read_info(bytes)?;
    let palette = decoder.global_palette().unwrap_or_default();
    let mut encoder = gif::Encoder::new(Vec::new(), decoder.width(), decoder.height(), palette)?;
    encoder.set_repeat(decoder.repeat())?;
    while let Some(frame) = decoder.read_next_frame()? {
        encoder.write_lzw_pre_encoded_frame(frame)?;
    }
    Ok(encoder.into_inner()?)
}

/// Blanks the Exif and XMP items in place, so that no offset changes. The orientation is not part of them.
fn avif(mut bytes: Vec<u8>) -> Result<Vec<u8>> {
    let mut file = Cursor::new(&bytes);
    let (meta, meta_end) = loop {
        let header = mp4_atom::Header::read_from(&mut file)?;
        if header.kind == Meta::KIND {
            break (Meta::read_atom(&header, &mut file)?, usize::try_from(file.position())?);
        }
        file.seek_relative(header.size.context("it has no items")?.try_into()?)?;
    };
    // Small items may be within the `idat` box.
    let idat = bytes[..meta_end].windows(4).rposition(|kind| kind == b"idat").map(|at| at + 4);
    let (items, locations) = meta.get::<Iinf>().zip(meta.get::<Iloc>()).context("it has no items")?;
    for item in &items.item_infos {
        let (mut start, filler) = match item.item_type {
            Some(kind) if kind == b"Exif".into() => ([vec![0; 4], exif_with_orientation(1)?].concat(), 0),
            Some(kind) if kind == b"mime".into() || kind == b"uri ".into() => (Vec::new(), b' '),
            _ => continue,
        };
        for location in locations.item_locations.iter().filter(|location| location.item_id == item.item_id) {
            let origin = match (location.construction_method, idat) {
                (0, _) => 0,
                (1, Some(idat)) => idat,
                _ => bail!("its metadata is stored in an unusual way"),
            };
            for extent in &location.extents {
                let offset = usize::try_from(location.base_offset.saturating_add(extent.offset))?;
                let length = usize::try_from(extent.length)?;
                let contents =
                    bytes.get_mut(offset.saturating_add(origin)..).and_then(|rest| rest.get_mut(..length));
                start.resize(length.min(paxoscope::share::FILE_MAX), filler);
                contents.context("it is cut off")?.copy_from_slice(&std::mem::take(&mut start));
            }
        }
    }
    Ok(bytes)
}
