/** The oldest browsers that each page supports. Builds target them, and `tools/browser-support` checks the result. */
export const oldestBrowsers = {
  console: { safari: '16.4', ios: '16.4', chrome: '111', firefox: '121' },
  board: { safari: '12', ios: '12', chrome: '70', firefox: '68' },
} as const

export const buildTargetOf = (page: keyof typeof oldestBrowsers): string[] =>
  Object.entries(oldestBrowsers[page]).map(([browser, version]) => `${browser}${version}`)
