import { readFileSync } from 'node:fs';
import { expect, test } from './lab.ts';

test('a video is encoded, and plays with pictures that change', async ({ page, context }) => {
  test.slow();
  await page.goto('./#v1/lamport_processes=2_duration=100ms;set_chatter=false;@10ms_trigger_S1_timer=toS2');
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('tab', { name: /video/i }).click();
  const download = page.waitForEvent('download', { timeout: 0 });
  await page.getByRole('button', { name: 'Download video' }).click();
  const file = await download;
  const type = /\.(mp4|webm)$/.exec(file.suggestedFilename())[1];

  const player = await context.newPage();
  const played = await player.evaluate(
    async (src) => {
      const video = Object.assign(document.createElement('video'), { src });
      const next = (event) =>
        new Promise((done, fail) => Object.assign(video, { [`on${event}`]: done, onerror: fail }));
      await next('loadeddata');
      const { videoWidth: width, videoHeight: height, duration } = video;
      const canvas = new OffscreenCanvas(width, height).getContext('2d');
      const inked = [];
      for (const time of [0.5, duration - 0.5]) {
        video.currentTime = time;
        await next('seeked');
        canvas.drawImage(video, 0, 0);
        // Between the sentence and the footer.
        const { data } = canvas.getImageData(0, height * 0.2, width, height * 0.7);
        inked.push(data.filter((value) => value < 160).length / data.length);
      }
      return { width, height, duration, inked };
    },
    `data:video/${type};base64,${readFileSync(await file.path(), 'base64')}`,
  );
  expect(played).toMatchObject({ width: 1920, height: 1080 });
  expect(played.duration).toBeGreaterThan(3);
  const [first, last] = played.inked;
  expect(first).toBeGreaterThan(0);
  expect(last).toBeGreaterThan(1.2 * first);
  expect(last).toBeLessThan(0.2);
});
