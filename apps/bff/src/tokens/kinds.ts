import { execPrivilege, journalRole } from '@steward/runbooks'

const updatePrivileges = ['VM.PowerMgmt', 'VM.Snapshot', 'VM.Backup']
const copyPrivileges = [
  'Pool.Audit',
  'VM.Allocate',
  'VM.Audit',
  ...['CDROM', 'Disk', 'HWType', 'Network', 'Options'].map((part) => `VM.Config.${part}`),
  'VM.Console',
  'VM.PowerMgmt',
]

/** PVE 8 has other privileges for the agent, and an upgrade to 9 drops them, so its roles end in `8`. */
const ownRoles = {
  StewardReader: ['VM.Audit', 'Sys.Audit', 'Sys.Syslog', 'Datastore.Audit', 'Pool.Audit', 'SDN.Audit', 'Mapping.Audit'],
  [journalRole]: ['Sys.Syslog'],
  StewardBoard: ['VM.Audit', 'VM.PowerMgmt'],
  // PVE lists a backup only to those who could also restore it (pve-storage: src/PVE/Storage.pm, check_volume_access).
  StewardBackupList: ['Datastore.AllocateSpace', 'Datastore.Audit', 'VM.Backup'],
  StewardTestSource: ['Datastore.AllocateSpace', 'Datastore.Audit', 'Pool.Audit', 'Sys.Audit', 'VM.Audit', 'VM.Backup'],
  StewardTestCopy: [...copyPrivileges, 'VM.GuestAgent.Audit'],
  StewardTestCopy8: [...copyPrivileges, 'VM.Monitor'],
  // `VM.Config.Options` keeps a stopped guest from starting at the next boot.
  StewardShutdown: ['Datastore.Audit', 'Sys.Audit', 'Sys.PowerMgmt', 'VM.Audit', 'VM.Config.Options', 'VM.PowerMgmt'],
  StewardShutdownHa: ['Sys.Console'],
  StewardCephFlags: ['Sys.Modify'],
  StewardPower: ['VM.Audit', 'VM.PowerMgmt'],
  StewardSnapshot: ['VM.Audit', 'VM.Snapshot'],
  StewardNodeUpdate: ['Sys.Audit', 'Sys.Modify', 'Sys.PowerMgmt'],
  StewardNodeUpdateGuest: ['VM.Audit', 'VM.Migrate', 'VM.PowerMgmt'],
  StewardUpdateBackup: ['Datastore.AllocateSpace', 'Datastore.Audit'],
  StewardGuestUpdate: [execPrivilege.privilege, 'VM.Audit', ...updatePrivileges],
  StewardGuestUpdate8: [execPrivilege.or, 'VM.Audit', ...updatePrivileges],
  StewardGuestUpdateCheck: [execPrivilege.privilege, 'VM.Audit'],
  StewardGuestUpdateCheck8: [execPrivilege.or, 'VM.Audit'],
} satisfies Record<string, readonly string[]>

const privilegesByRole = new Map<string, readonly string[]>(Object.entries(ownRoles))

/** Undefined for a role of PVE's. */
export const privilegesOfRole = (role: string): readonly string[] | undefined => privilegesByRole.get(role)

type Role = keyof typeof ownRoles | 'PVEAuditor' | 'PVESDNUser' | 'PVEMappingUser'

type TokenKindDefinition = {
  /** Its name in SECURITY.md, whose table is generated from these definitions. */
  title: string
  /** What limits it besides its roles, also for SECURITY.md. */
  use: string
  /** A user without a password that exists only for such tokens; null if they belong to the user who creates them. */
  account: { user: string; comment: string } | null
  /** The only roles that it can be granted, each with where. */
  roles: Readonly<Partial<Record<Role, string>>>
  /** For a role that only reads: one that exists is completed instead of refused, and a new one gets these if PVE knows them. */
  optionalPrivileges?: readonly string[]
}

export type TokenKind = 'reader' | 'board' | 'backups' | 'restore-tests' | 'schedule' | 'ups'

/** All API tokens that Steward creates for itself. */
export const tokenKinds: Readonly<Record<TokenKind, TokenKindDefinition>> = {
  reader: {
    title: 'Reading',
    use: 'reads everything, including the journals; changes nothing',
    account: { user: 'steward@pve', comment: 'reads for Steward' },
    roles: { StewardReader: 'everywhere', [journalRole]: 'everywhere, if the first role lacks it' },
    optionalPrivileges: ['VM.GuestAgent.Audit'],
  },
  board: {
    title: 'A board',
    use: 'Steward only sends start, reboot and shutdown',
    account: { user: 'steward-board@pve', comment: 'household boards of Steward' },
    roles: { StewardBoard: 'on the board’s guests' },
  },
  backups: {
    title: 'Listing backups',
    use: 'Steward only reads with it',
    account: { user: 'steward-backups@pve', comment: 'lists backups for Steward' },
    roles: { StewardBackupList: 'on all guests and storages' },
  },
  'restore-tests': {
    title: 'Restore tests',
    use: 'Steward only restores under a free VMID',
    account: { user: 'steward-test@pve', comment: 'restore tests of Steward' },
    roles: {
      StewardTestSource: 'everywhere',
      StewardTestCopy: 'on the pool of the copies',
      StewardTestCopy8: 'the same on PVE 8',
      PVESDNUser: 'on a bridge that does not exist',
      PVEMappingUser: 'on mappings that do not exist',
    },
  },
  schedule: {
    title: 'A recurring schedule',
    use: 'only the roles of its action, and never more than its owner has; for a tag, on all guests',
    account: null,
    roles: {
      StewardPower: 'on its guests',
      StewardSnapshot: 'on its guests',
      StewardGuestUpdate: 'on its guests',
      StewardGuestUpdate8: 'the same on PVE 8',
      StewardGuestUpdateCheck: 'on its guests',
      StewardGuestUpdateCheck8: 'the same on PVE 8',
      StewardUpdateBackup: 'on storages for backups',
      StewardNodeUpdate: 'on its nodes',
      StewardNodeUpdateGuest: 'on the guests of its nodes',
      StewardCephFlags: 'on `/` itself, for updates of nodes with Ceph',
      PVEAuditor: 'on storages, or everywhere for updates of nodes',
    },
  },
  ups: {
    title: 'The UPS',
    use: 'shuts down all guests and nodes when the NUT server reports a power cut; never more than its owner has',
    account: null,
    roles: {
      StewardShutdown: 'everywhere',
      StewardShutdownHa: 'on `/` itself, in a cluster or with HA',
      StewardCephFlags: 'on `/` itself, with Ceph',
    },
  },
}
