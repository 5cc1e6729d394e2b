// Takes control of the page's time. The animations that the page starts then move only in the frames that it asks for.
function takeClock() {
  const requestFrame = requestAnimationFrame.bind(window);
  const startTimes = new Map();
  let frameTime = performance.now();
  let isHeld = false;

  Object.defineProperty(Animation.prototype, 'startTime', {
    set(start) {
      startTimes.set(this, start);
      this.pause();
      this.currentTime = frameTime - start;
    },
  });
  window.requestAnimationFrame = (draw) =>
    requestFrame((time) => {
      if (!isHeld) frameTime = time;
      for (const [animation, start] of startTimes) {
        if (animation.playState === 'idle') startTimes.delete(animation);
        else animation.currentTime = frameTime - start;
      }
      draw(frameTime);
    });

  // Between frames, the page reads the time from the current event, or else from `performance`.
  const readNow = performance.now.bind(performance);
  const readStamp = Object.getOwnPropertyDescriptor(Event.prototype, 'timeStamp').get;
  performance.now = () => (isHeld ? frameTime : readNow());
  Object.defineProperty(Event.prototype, 'timeStamp', {
    get() {
      return isHeld ? frameTime : readStamp.call(this);
    },
  });

  return {
    async holdWhen(isReached) {
      isHeld = false;
      while (!isReached()) await new Promise(requestFrame);
      isHeld = true;
    },
    async advance(millis) {
      frameTime += millis;
      // The page reads the time in one frame, and is painted by the next.
      for (let frames = 0; frames < 3; frames++) await new Promise(window.requestAnimationFrame);
    },
    release() {
      isHeld = false;
    },
  };
}

window.journeyClock ??= takeClock();
