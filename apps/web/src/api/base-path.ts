/** Steward's base path: '', or for example '/steward' behind a proxy. The app's code is in `assets/` below it. */
export const basePath = import.meta.env.PROD
  ? new URL(/* @vite-ignore */ '..', import.meta.url).pathname.replace(/\/$/, '')
  : ''

/** The full address of one of Steward's own paths, for another program or device. */
export const absoluteUrlOf = (path: string): string => `${location.origin}${basePath}${path}`

/** Whether only this device can open the page's address. */
export const isLoopbackOrigin = (): boolean => /^(localhost|127\.|\[::1\])/.test(location.hostname)

/** The browser's current path, relative to Steward's own. */
export const currentAppPath = (): string => location.pathname.slice(basePath.length) || '/'
