import { isLoopback, normalizeAddress } from './addresses.ts'

/** The addresses that /etc/hosts gives a name. PVE skips loopback addresses (pve-cluster: src/pmxcfs/pmxcfs.c). */
export const addressesInHostsFile = (text: string, name: string): string[] =>
  text
    .toLowerCase()
    .split('\n')
    .flatMap((line) => {
      const [address = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/)
      return names.includes(name.toLowerCase()) && !isLoopback(address) ? address : []
    })

/**
 * The same entries in a form that PVE writes: it refuses an indented entry and a comment after one (pve-common:
 * src/PVE/INotify.pm, write_etc_hosts).
 */
export function normalizeHostsFile(text: string): string {
  const lines = text
    .trim()
    .split(/\r\n?|\n/)
    .flatMap((typed) => {
      const line = typed.trim()
      const at = line.indexOf('#')
      return at > 0 ? [line.slice(at), line.slice(0, at).trim()] : [line]
    })
  // The resolver separates words only by spaces and tabs.
  return lines.map((line) => `${line.startsWith('#') ? line : line.replaceAll(/[^\S\t]/g, ' ')}\n`).join('')
}

/** The first word that is neither a valid address nor a valid name, with its line number. */
export function findHostsFileError(text: string): { line: number; word: string } | null {
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    const [address = '', ...names] = line.replace(/#.*/s, '').trim().split(/\s+/)
    const isAddress =
      /^[\da-f.:]+$/i.test(address) && !/(^|\.)0\d+(\.|$)/.test(address) && normalizeAddress(address) !== null
    const word = isAddress ? names.find((name) => !/^[a-z\d.-]+$/i.test(name)) : address
    if (word) return { line: index + 1, word }
  }
  return null
}
