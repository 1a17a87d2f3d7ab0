/** What the choice of a browser needs from the machine. */
export type Machine = {
  /** The value of CHROMIUM_PATH. */
  givenPath: string | undefined
  isRoot: boolean
  isDebian: boolean
  installedBrowsers(): string[]
  /** Why a browser cannot show a page, or null if it can. The path null is Playwright's own browser. */
  startError(path: string | null): Promise<string | null>
  installWithApt(): void
  download(options: { withLibraries: boolean }): void
}

const advice = `Install Chromium or Google Chrome, or set CHROMIUM_PATH to one, and try again.
  Debian: sudo apt-get install chromium
  Ubuntu: npx -y pnpm@12 -C e2e exec playwright install --with-deps --only-shell chromium`

/**
 * Returns the path of a browser that starts, or null for Playwright's own. Only root installs system packages, because
 * anyone else would be asked for a password.
 */
export async function chooseBrowser(machine: Machine): Promise<string | null> {
  const { givenPath, isRoot, isDebian } = machine
  if (givenPath) {
    const error = await machine.startError(givenPath)
    if (error === null) return givenPath
    throw new Error(
      `CHROMIUM_PATH is ${givenPath}, which does not start: ${error}\nSet it to a Chromium, or leave it out.`,
    )
  }
  const preparations = [
    null,
    ...(isRoot && isDebian ? [() => machine.installWithApt()] : []),
    () => machine.download({ withLibraries: false }),
    ...(isRoot ? [() => machine.download({ withLibraries: true })] : []),
  ]
  const errors = new Map<string, string>()
  for (const prepare of preparations) {
    prepare?.()
    for (const path of [...machine.installedBrowsers(), null]) {
      const error = await machine.startError(path)
      if (error === null) return path
      errors.set(path ?? 'Playwright’s Chromium', error)
    }
  }
  const reasons = [...errors].map(([name, error]) => `  ${name}: ${error}`)
  throw new Error(['The browser tests found no browser that starts.', ...reasons, advice].join('\n'))
}
