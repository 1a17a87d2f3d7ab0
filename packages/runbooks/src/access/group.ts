import { text } from '../form/fields.ts'
import { defineResource, editAction, listNames, readEntry, rowAction, say } from '../resource/index.ts'
import { namePattern, note } from './fields.ts'
import { reviewerFor } from './guard/review.ts'
import { meaningOf, usersTab } from './list-context.ts'
import { splitCommaList } from './model/config.ts'
import { groupList } from './model/read.ts'

export const groupResource = defineResource({
  ...groupList,
  kind: 'group',
  source: 'pve-access-control: src/PVE/API2/Group.pm',
  noun: 'group',
  privilege: { privilege: 'Group.Allocate', on: '/access/groups' },
  noEffects: 'changes only who has access',
  versionedAs: 'group',
  revert: { keys: [], addsAndRemoves: false },
  reviewer: reviewerFor('group'),
  form: {
    titles: { create: 'access.group-add', edit: 'access.group-edit' },
    id: text({ label: 'pool.name', max: 64, pattern: namePattern, rule: say('access.name-rule') }),
    fields: { comment: note() },
  },
  usedBy: async (id, pve) => splitCommaList((await readEntry(groupList, id, pve))?.['users']),
  list: {
    ...usersTab,
    isFolded: true,
    purpose: 'access.groups-purpose',
    async describe({ id: groupid, settings }, context) {
      const names = listNames(splitCommaList(settings['users']))
      return {
        meaning: [
          ...(await meaningOf(`@${groupid}`, context)),
          say(names ? 'access.member-names' : 'access.no-members', { names }),
        ],
        actions: [
          editAction('group-members', { groupid }, 'access.members-form'),
          editAction('permission-create', { holder: `@${groupid}` }, 'access.permission-add'),
          editAction('group-edit', { groupid }),
          rowAction('resource.verb-remove', 'group-remove', { groupid }),
        ],
      }
    },
  },
  examples: {
    scenario: 'healthy',
    inputs: {
      'group-create': { groupid: 'visitors', comment: 'Friends' },
      'group-edit': { groupid: 'visitors', comment: null },
      'group-remove': { groupid: 'visitors' },
    },
  },
})
