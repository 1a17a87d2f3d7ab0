import { join } from 'node:path'
import type { Installation, RestoreSteps } from '@steward/contracts'
import { shellWord } from '@steward/runbooks'

export type RestoreContext = {
  kind: Installation['kind']
  /** The restore command of this installation, without the file name. */
  command: string
  /** The container in which Steward runs; null: unknown. */
  container: number | null
}
/** `directory` is the directory on the server that holds the backup; null if the user has downloaded it. */
type Backup = { name: string; directory: string | null }

export const whereOf: Record<Installation['kind'], RestoreSteps['where'] | null> = {
  lxc: 'lxc',
  container: 'docker',
  debian: 'service',
  npm: 'shell',
  archive: 'shell',
  clone: 'shell',
  'home-assistant': null,
}

/**
 * The commands that restore a backup: first for this installation, then for other kinds, to which the file must be
 * copied first.
 */
export function restoreSteps({ kind, command, container }: RestoreContext, backup: Backup): RestoreSteps[] {
  const here = whereOf[kind]
  const name = shellWord(backup.name)
  const onServer = backup.directory === null ? null : shellWord(join(backup.directory, backup.name))

  function commandsFor(where: RestoreSteps['where']): string[] {
    const path = where === here ? onServer : null
    switch (where) {
      case 'lxc': {
        const id = (where === here && container) || 'CTID'
        const exec = `pct exec ${id} --`
        const copy = path ? [] : [`pct push ${id} ${name} /root/${name}`]
        const restore = `${exec} steward restore ${path ?? `/root/${name}`}`
        return [...copy, `${exec} systemctl stop steward`, restore, `${exec} systemctl start steward`]
      }
      case 'docker': {
        const run = path
          ? `steward steward restore ${path}`
          : `-v "$PWD"/${name}:/restore.backup:ro steward steward restore /restore.backup`
        // The container's user does not own the file. Making it world-readable is safe because it is encrypted.
        const share = path ? [] : [`chmod a+r ${name}`]
        return [...share, 'docker compose stop', `docker compose run --rm ${run}`, 'docker compose up -d']
      }
      case 'service':
        return ['systemctl stop steward', `steward restore ${path ?? name}`, 'systemctl start steward']
      case 'shell':
        return [`${where === here ? command : 'steward restore'} ${path ?? name}`]
    }
  }

  const places = new Set([...(here ? [here] : []), ...(['lxc', 'docker', 'service', 'shell'] as const)])
  return [...places].map((where) => ({ where, commands: commandsFor(where) }))
}
