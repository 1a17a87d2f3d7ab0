import { spawnSync } from 'node:child_process'
import { accessSync, constants, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { chromium } from '@playwright/test'
import { chooseBrowser } from './choose-browser.ts'

/**
 * Finds or installs Chromium, trying in order: CHROMIUM_PATH, an installed browser, the system's package manager, and
 * Playwright's download. It only installs when run as a program, not when imported.
 */
const names = [
  // Debian's headless build uses a quarter less CPU time.
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome-stable',
  'google-chrome',
  'microsoft-edge-stable',
]
const macPaths = [
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
]

/** The path of the browser that this program last saw start. It is empty for Playwright's own. */
const choiceFile = join(import.meta.dirname, 'node_modules/.chosen-browser')

/** The path of a working browser; null lets Playwright use its own. */
export function findBrowser(env: NodeJS.ProcessEnv = process.env): string | null {
  const given = env['CHROMIUM_PATH']
  if (given) {
    if (!isProgram(given))
      throw new Error(`CHROMIUM_PATH is ${given}, which is not a program. Set it to a Chromium, or leave it out.`)
    return given
  }
  const chosen = existsSync(choiceFile) ? readFileSync(choiceFile, 'utf8') : null
  if (chosen === '') return null
  if (chosen !== null && isProgram(chosen)) return chosen
  return installedBrowsers(env).find(printsVersion) ?? null
}

function installedBrowsers(env: NodeJS.ProcessEnv): string[] {
  const directories = (env['PATH'] ?? '').split(delimiter)
  const onPath = names.flatMap((name) => directories.map((directory) => join(directory, name)))
  return [...onPath, ...macPaths].filter(isProgram)
}

function isProgram(file: string): boolean {
  try {
    accessSync(file, constants.X_OK)
    return true
  } catch {
    return false
  }
}

/** Ubuntu's chromium is a stub that only points to the snap, so check that the browser can print its version. */
const printsVersion = (file: string) => spawnSync(file, ['--version'], { timeout: 20_000 }).status === 0

async function startError(path: string | null): Promise<string | null> {
  try {
    const browser = await chromium.launch({ ...(path !== null && { executablePath: path }), timeout: 60_000 })
    try {
      await browser.newPage()
    } finally {
      await browser.close()
    }
    return null
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    // The browser's own complaint, such as a missing library, is deep in Playwright's log.
    return /\[err\] (.+)/.exec(message)?.[1] ?? /^.*?: \W*(.+)/.exec(message)?.[1] ?? message
  }
}

function isDebian(): boolean {
  return existsSync('/etc/os-release') && /^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8'))
}

function run(command: string, args: readonly string[]): boolean {
  console.log(`$ ${command} ${args.join(' ')}`)
  return (
    spawnSync(command, args, {
      stdio: ['ignore', 'inherit', 'inherit'],
      env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
    }).status === 0
  )
}

/** Installs Chromium with apt. Older Debian releases have no headless shell package. */
function installWithApt(): boolean {
  const install = (name: string) => run('apt-get', ['install', '-y', '--no-install-recommends', name, 'fonts-noto-cjk'])
  const either = () => install('chromium-headless-shell') || install('chromium')
  return either() || (run('apt-get', ['update']) && either())
}

function download({ withLibraries }: { withLibraries: boolean }): void {
  const playwright = join(import.meta.dirname, 'node_modules/@playwright/test/cli.js')
  run(process.execPath, [playwright, 'install', ...(withLibraries ? ['--with-deps'] : []), '--only-shell', 'chromium'])
}

async function main(): Promise<void> {
  const givenPath = process.env['CHROMIUM_PATH']
  const chosen = await chooseBrowser({
    givenPath,
    isRoot: process.getuid?.() === 0,
    isDebian: isDebian(),
    installedBrowsers: () => installedBrowsers(process.env),
    startError,
    installWithApt,
    download,
  })
  if (!givenPath) writeFileSync(choiceFile, chosen ?? '')
}

if (import.meta.filename === process.argv[1])
  main().catch((error: unknown) => {
    console.error(`
${error instanceof Error ? error.message : String(error)}
`)
    process.exitCode = 1
  })
