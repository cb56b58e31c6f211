/** Slides, handouts, GIFs and videos. */
export const picture = 'Picture';
export const timeline = 'Timeline';
export const dark = 'Dark background';
export const drawing = 'Drawing the preview…';
export const omitted = (count: number) => `This run is long. Moments left out: ${count}.`;
export const makingTheFile = 'Making the file';
export const cancel = 'Cancel';
export const cancelled = 'Cancelled.';
export const saved = (name: string, megabytes: number) => `Saved ${name} (${megabytes} MB).`;
export const failed = (reason: string) => `The file could not be made. ${reason}`;
export const noLinks = 'This cannot be shared as a link, so the slides have none.';
export const longLinks = (most: number) =>
  `The slides leave out links of over ${most} characters, because PowerPoint may report such a file as damaged.`;
export const downloadSlides = 'Download slides (.pptx)';
export const previousSlide = 'Previous slide';
export const nextSlide = 'Next slide';
export const slideOf = (place: number, all: number) => `Slide ${place} of ${all}`;
export const openLive = 'Open live in Lightcone';
export const figureAt = (time: string, processes: string) => `The figure at ${time}. ${processes}`;
export const timelineAt = (time: string, processes: string) =>
  `The timeline around ${time}, with lanes for ${processes}.`;
export const recap = 'What to remember';
export const answer = (text: string) => `Answer: ${text}`;
export const whyNot = (letter: string, reason: string) => `Why not ${letter}: ${reason}`;
export const whyNotWithWhatIf = (letter: string, reason: string) =>
  `Why not ${letter} (choose it in the live lesson to see its what-if): ${reason}`;
export const solution = 'One solution:';
export const stepHasError = (step: number, error: string) => `Step ${step} cannot be drawn: ${error}`;
export const aboutHandout = 'The moments of this run on a page or two.';
export const aboutLessonHandout = 'The steps and questions of this lesson, without an answer key.';
export const print = 'Print or save as PDF';
export const aboutFilm = 'The whole run, with a pause and a sentence at each moment.';
export const downloadGif = 'Download GIF';
export const downloadVideo = 'Download video';
export const playPreview = 'Play preview';
export const pausePreview = 'Pause preview';
export const length = (seconds: number) => `${seconds} s`;
export const noVideoEncoder = 'This browser cannot encode MP4 or WebM. Download the GIF, or use another browser.';
export const videoNeedsHttps = 'Browsers encode video only on https pages and on localhost. Download the GIF instead.';
export const aboutSlides = 'A PowerPoint file of this run: a title slide, and one slide for each moment.';
export const lessonDecks = 'Or slides of a whole lesson, with questions:';
export const aboutLessonSlides = 'A PowerPoint file with every step and question. Each answer is on the next slide.';
export const aboutMapSlide = 'A title slide, and one slide with the picture under its sentence.';
