/** The permission that is missing according to PVE's error; the first one if PVE names alternatives. */
export function parsePermissionError(message: string): { path: string; privilege: string } | null {
  const [, path, privilege] = /Permission check failed \((\/[^,\s]*), ([A-Za-z.]+)/.exec(message) ?? []
  return path === undefined || privilege === undefined ? null : { path, privilege }
}
