import { basePath, currentAppPath } from '../api/index.ts'
const key = 'steward.place'
const freshMs = 3600_000

/** Phones close apps in the background. If Steward is opened again soon, it continues on the last page. */
export function resumeLastPage(): void {
  if (currentAppPath() !== '/' || !matchMedia('(display-mode: standalone)').matches) return
  try {
    const [at, place = ''] = (localStorage.getItem(key) ?? '').split(' ')
    if (Date.now() - Number(at) < freshMs && /^\/(c|settings)\b/.test(place))
      history.replaceState(null, '', `${basePath}${place}`)
  } catch {
    // The browser may forbid storage. Steward then starts at the overview.
  }
}

export function rememberLastPage(place: string): void {
  try {
    localStorage.setItem(key, `${Date.now()} ${place}`)
  } catch {
    // The browser may forbid storage.
  }
}
