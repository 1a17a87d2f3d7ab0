const testedByReact = ['navigation', 'navigator.connection', 'setImmediate', '.startViewTransition()']

/** Features that the built files may use although one of their oldest browsers lacks them, by reason. */
export const exceptions: Record<'board' | 'console', Record<string, string[]>> = {
  board: {
    'used only where it exists': [...testedByReact, 'queueMicrotask', 'reportError', 'navigator.wakeLock'],
    'only in React’s view transitions, which the board has none of': [
      '.animate()',
      '.getAnimations()',
      'Promise.allSettled',
    ],
    'another method with the same name': ['.matchAll()'],
    'the page works without it': ['@media prefers-color-scheme', 'cursor', 'touch-action'],
  },
  console: {
    'added by src/polyfills.ts': ['Map.groupBy', 'URL.canParse', 'URL.parse', '.hidePopover()', 'window.ToggleEvent'],
    'used only where it exists': [
      ...testedByReact,
      'document.startViewTransition',
      '.checkVisibility()',
      'Error.captureStackTrace',
      '.setCapture()',
      'document.releaseCapture',
      'EncodedVideoChunk',
      'VideoDecoder',
      'VideoDecoder.isConfigSupported',
      'requestIdleCallback',
      'cancelIdleCallback',
      'globalThis.requestIdleCallback',
      'globalThis.cancelIdleCallback',
    ],
    'another method with the same name': ['.capture()', '.escape()', '.resize()', '.when()'],
    'Tailwind adds a fallback': ['@property', ':open', ':popover-open'],
    'the page works without it': [
      ':selection',
      'contain-intrinsic-block-size',
      'content-visibility',
      'cursor',
      'font-family',
      'forced-color-adjust',
      'overflow-anchor',
      'resize',
      'text-autospace',
      'text-decoration',
      'text-wrap',
    ],
  },
}
