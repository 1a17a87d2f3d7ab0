import { shortName, type Frame } from './frame.ts'

/** The kind of a kernel, such as "cloud-amd64" or "generic": its name without the parts that hold its version. */
const flavourOf = (kernel: string) =>
  kernel
    .split('-')
    .filter((part) => !/^(?:\d|arch\d|zen\d)/.test(part))
    .join('-')

export const parseOutdated = (frame: Frame): string[] =>
  (frame.section('outdated') ?? []).filter(Boolean).slice(0, 100).map(shortName)

/** A container's report has no kernels, because it runs that of its node. */
export function parseNeedsReboot(frame: Frame): boolean | null {
  // Until they restart, these processes lack the fix, and a check would only test the old code.
  if (parseOutdated(frame).length > 0) return true
  const said = frame.fact('reboot')
  if (said !== undefined) return said === 'yes'
  const running = frame.fact('kernel')
  const installed = (frame.section('kernels') ?? []).filter(Boolean)
  if (running === undefined || installed.length === 0) return null
  // Alpine and Arch replace the running kernel's files; the others install the new one beside it.
  const alike = installed.filter((kernel) => flavourOf(kernel) === flavourOf(running))
  if (alike.length === 0) return null
  return !alike.includes(running) || alike.some((kernel) => kernel.localeCompare(running, 'en', { numeric: true }) > 0)
}
