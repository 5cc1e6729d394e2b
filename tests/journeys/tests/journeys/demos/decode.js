/**
 * Decodes a GIF with the browser's own decoder. For each frame, it returns the duration, the number of pixels that have
 * changed, and the number of pixels in the ring's room that have the colour of term 1. The ring has the whole first slide,
 * and afterwards the logs are in the right half.
 *
 * @param {Blob} file
 */
async function describeGif(file) {
  const decoder = new ImageDecoder({ data: await file.arrayBuffer(), type: 'image/gif' });
  await Promise.all([decoder.tracks.ready, decoder.completed]);
  const { frameCount, repetitionCount } = decoder.tracks.selectedTrack;
  const termOne = new Uint32Array(Uint8Array.of(0, 114, 178, 255).buffer)[0];
  const frames = [];
  let size = [];
  let shown = [];
  for (let frameIndex = 0; frameIndex < frameCount; frameIndex++) {
    const { image } = await decoder.decode({ frameIndex });
    size = [image.displayWidth, image.displayHeight];
    const context = new OffscreenCanvas(...size).getContext('2d');
    context.drawImage(image, 0, 0);
    const pixels = new Uint32Array(context.getImageData(0, 0, ...size).data.buffer);
    const frame = { millis: image.duration / 1000, changed: 0, leader: 0 };
    const ringWidth = frameIndex === 0 ? size[0] : size[0] / 2;
    for (let at = 0; at < pixels.length; at++) {
      if (pixels[at] !== shown[at]) frame.changed++;
      if (pixels[at] === termOne && at % size[0] < ringWidth) frame.leader++;
    }
    frames.push(frame);
    shown = pixels;
    image.close();
  }
  return { type: file.type, size, repeats: repetitionCount === Infinity, frames };
}
