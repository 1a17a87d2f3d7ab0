export type PathCrumb = { name: string; path: string }

/**
 * The directories that lead to a path, each with its own path. Paths are base64 of raw bytes, which need not be valid
 * UTF-8, so they are cut as bytes.
 */
export function crumbsOf(path: string | undefined): PathCrumb[] {
  const bytes = decode(path ?? '')
  return [...bytes.matchAll(/[^/]+/g)].map(({ 0: name, index }) => ({
    name: new TextDecoder().decode(Uint8Array.from(name, (byte) => byte.charCodeAt(0))),
    path: btoa(bytes.slice(0, index + name.length)),
  }))
}

function decode(path: string): string {
  try {
    return atob(path)
  } catch {
    return ''
  }
}
