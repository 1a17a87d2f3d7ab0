import { checklist, text } from '../form/fields.ts'
import { defineResource, say } from '../resource/index.ts'
import { reviewerFor } from './guard/review.ts'
import { isBuiltInRole } from './guard/validate.ts'
import { usersTab } from './list-context.ts'
import { abilitiesOn } from './model/abilities.ts'
import { splitCommaList } from './model/config.ts'
import { roleList } from './model/read.ts'

/** Those of PVE 8 and 9. The plan refuses one that the cluster does not have. */
const privileges = Object.entries({
  VM: 'Audit Console PowerMgmt Backup Snapshot Snapshot.Rollback Clone Migrate Replicate Allocate Monitor',
  'VM.Config': 'CDROM Cloudinit CPU Disk HWType Memory Network Options',
  'VM.GuestAgent': 'Audit FileRead FileWrite FileSystemMgmt Unrestricted',
  Datastore: 'Audit AllocateSpace AllocateTemplate Allocate',
  Pool: 'Audit Allocate',
  SDN: 'Audit Use Allocate',
  Mapping: 'Audit Use Modify',
  Sys: 'Audit Syslog Console PowerMgmt Modify AccessNetwork Incoming',
  User: 'Modify',
  Group: 'Allocate',
  Realm: 'AllocateUser Allocate',
  Permissions: 'Modify',
}).flatMap(([family, names]) => names.split(' ').map((name) => `${family}.${name}`))

export const roleResource = defineResource({
  ...roleList,
  kind: 'role',
  source: 'pve-access-control: src/PVE/API2/Role.pm',
  noun: 'role',
  privilege: { privilege: 'Sys.Modify', on: '/access' },
  noEffects: 'changes only who has access',
  versionedAs: 'role',
  reviewer: reviewerFor('role'),
  form: {
    titles: { create: 'access.role-add', edit: 'access.role-edit' },
    id: text({
      label: 'pool.name',
      max: 64,
      pattern: /^(?![Pp][Vv][Ee]|\.+$)[\w.-]+$/,
      rule: say('access.role-name-rule'),
    }),
    fields: {
      privs: checklist({
        label: 'access.privileges',
        item: /^[A-Za-z.]{3,60}$/,
        min: 1,
        options: ({ config }) =>
          [...new Set([...splitCommaList(config?.['privs']), ...privileges])].map((value) => ({ value })),
      }),
    },
  },
  usedBy: async (id, pve) =>
    (await pve.get('/access/acl'))
      .flatMap(({ roleid, ugid, path }) => (roleid === id ? `${ugid} (${path})` : []))
      .toSorted(),
  list: {
    ...usersTab,
    isFolded: true,
    purpose: 'access.roles-purpose',
    describe({ id, settings }) {
      const held = splitCommaList(settings['privs'])
      const abilities = abilitiesOn('/', held)
      const others = held.filter((name) => !abilities.some(({ privilege }) => privilege === name))
      const meaning = [
        ...abilities.map(({ label }) => say(label)),
        ...(others.length > 4
          ? [say('access.other-privileges', { total: others.length })]
          : others.map((name) => say('access.name', { name }))),
      ]
      return {
        isOwn: /^Steward[A-Z]/.test(id),
        meaning:
          id === 'Administrator' ? [say('access.manage-all')] : held.length > 0 ? meaning : [say('access.none-all')],
        ...(isBuiltInRole(id) && { actions: [] }),
      }
    },
  },
  examples: {
    scenario: 'healthy',
    inputs: {
      'role-create': { roleid: 'Operator', privs: ['VM.PowerMgmt', 'VM.Audit'] },
      'role-edit': { roleid: 'Operator', privs: ['VM.Audit'] },
      'role-remove': { roleid: 'Operator' },
    },
  },
})
