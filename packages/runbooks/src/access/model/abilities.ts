import { relevantOn, scopeOf } from './describe.ts'

/** What users ask about, and the privilege that decides it. */
const abilities = [
  ['see', 'VM.Audit'],
  ['power', 'VM.PowerMgmt'],
  ['console', 'VM.Console'],
  ['agent', 'VM.GuestAgent.FileWrite'],
  // Its predecessor in PVE 8.
  ['agent', 'VM.Monitor'],
  ['backup', 'VM.Backup'],
  ['snapshot', 'VM.Snapshot'],
  ['disks', 'VM.Config.Disk'],
  ['allocate', 'VM.Allocate'],
  ['see-storage', 'Datastore.Audit'],
  ['space', 'Datastore.AllocateSpace'],
  ['upload', 'Datastore.AllocateTemplate'],
  ['see-node', 'Sys.Audit'],
  ['change-node', 'Sys.Modify'],
  ['network', 'SDN.Use'],
  ['users', 'User.Modify'],
  ['permissions', 'Permissions.Modify'],
] as const

/** `known` are the privileges of this version of PVE. */
export function abilitiesOn(path: string, known: readonly string[]) {
  // A user who can remove a guest can also share it, so that privilege alone says little there.
  const relevant = relevantOn(path, known).filter((name) => scopeOf(path) !== 'guest' || name.startsWith('VM.'))
  return abilities.flatMap(([name, privilege]) =>
    relevant.includes(privilege) ? { label: `access.can-${name}` as const, privilege } : [],
  )
}
