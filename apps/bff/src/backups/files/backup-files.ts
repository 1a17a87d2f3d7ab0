import type { BackupFile, BackupFiles } from '@steward/contracts'
import { PveError, type PveApi } from '@steward/pve-client'

export const storageOfVolume = (volume: string): string => volume.slice(0, volume.indexOf(':'))

const kinds = new Map<string, BackupFile['kind']>([
  ['f', 'file'],
  ['d', 'directory'],
  ['v', 'disk'],
  ['l', 'link'],
  ['h', 'hard-link'],
])

type Directory = { node: string; volume: string; path?: string | undefined }

/** Lists a directory of a backup. Like all slow calls, these are sent to a node one at a time. */
export async function listBackupFiles(api: PveApi, { node, volume, path = '/' }: Directory): Promise<BackupFiles> {
  try {
    const { data } = await api.call('backupFiles', { node, storage: storageOfVolume(volume), volume, filepath: path })
    return {
      entries: data.map(({ filepath, text, type, size, mtime }) => ({
        path: filepath,
        name: text,
        kind: kinds.get(type) ?? 'special',
        bytes: size ?? null,
        modifiedAt: mtime ?? null,
      })),
    }
  } catch (error) {
    // To read a VM's disks, the node starts a small VM, and gives up waiting for it after 25 s.
    if (error instanceof PveError && error.status === 503) return { entries: null }
    throw error
  }
}

/** The name of a download. It comes from inside a guest, so characters that could disguise it are replaced. */
export function downloadName(path: string, isDirectory: boolean): string {
  const last = Buffer.from(path, 'base64').toString('utf8').split('/').findLast(Boolean) ?? ''
  const name = last.replaceAll(/[\p{C}\\:*?"<>|]/gu, '_').replace(/^\.*$/, 'download')
  return isDirectory ? `${name}.zip` : name
}

/** RFC 6266, with a plain ASCII name for clients that know no other. */
export function attachmentHeader(name: string): string {
  const encoded = encodeURIComponent(name).replaceAll(
    /['()]/g,
    (character) => `%${character.charCodeAt(0).toString(16)}`,
  )
  return `attachment; filename="${name.replaceAll(/[^\w. -]/g, '_')}"; filename*=UTF-8''${encoded}`
}
