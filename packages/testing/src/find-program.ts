import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { installDebianPackage } from './apt-get.ts'

const folders = ['/usr/sbin', '/usr/local/sbin', '/usr/bin', '/usr/local/bin']

export const findProgram = (name: string): string | null =>
  folders.map((folder) => join(folder, name)).find((file) => existsSync(file)) ?? null

/** Installs the program as root on Debian. Elsewhere it prints what to install. */
export function ensureProgramInstalled(name: string, debianPackage: string): void {
  if (findProgram(name) === null) installDebianPackage(debianPackage)
  if (findProgram(name) !== null) return
  console.error(
    `\nNo ${name} could be found or installed. Install one, for example: sudo apt-get install ${debianPackage}\n`,
  )
  process.exitCode = 1
}
