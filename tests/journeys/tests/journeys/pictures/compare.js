// Returns the number of pixels that clearly differ between two pictures, which are given by their addresses.
async function countDifferences(...addresses) {
  const [one, other] = await Promise.all(
    addresses.map(async (src) => {
      const image = Object.assign(new Image(), { src });
      await image.decode();
      const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
      context.drawImage(image, 0, 0);
      return context.getImageData(0, 0, image.width, image.height).data;
    }),
  );
  let count = 0;
  for (let at = 0; at < one.length; at += 4) {
    if (![0, 1, 2].every((channel) => Math.abs(one[at + channel] - other[at + channel]) < 96)) count++;
  }
  return count;
}
