import * as z from 'zod'
import { entries, entry } from '../form/fields.ts'
import { withEdits } from '../resource/entries.ts'
import { listChecks, say } from '../resource/index.ts'
import { missingEntryCheck } from '../resource/operations.ts'
import { defineAccessRunbook } from './define-access-runbook.ts'
import { namePattern, userPattern } from './fields.ts'
import { groupResource } from './group.ts'
import { changeTo, groupsOf, splitCommaList } from './model/config.ts'
import { userResource } from './user.ts'

const Input = z.object({
  groupid: entry({ of: ['group'], pattern: namePattern, label: 'access.group', given: true }),
  users: entries({
    of: ['user'],
    pattern: userPattern,
    label: 'access.members',
    current: (settings) => splitCommaList(settings['users']),
  }).optional(),
})

/** PVE keeps a group's members with each user. */
export const groupMembers = defineAccessRunbook<z.infer<typeof Input>, { members: string[] }>({
  id: 'group-members',
  input: Input,
  form: { title: 'access.members-form' },
  subject: ({ groupid }) => ({ kind: 'cluster', id: `group ${groupid}` }),
  title: ({ groupid }) => say('access.members-title', { id: groupid }),
  async propose({ groupid, users: wanted }, config) {
    const members = [...config.user.keys()].filter((user) => groupsOf(config, user).includes(groupid))
    const users = wanted ?? members
    const changed = [...new Set([...users, ...members])].filter(
      (user) => users.includes(user) !== members.includes(user),
    )
    return {
      members,
      changes: changed.map((user) => {
        const others = groupsOf(config, user).filter((group) => group !== groupid)
        const groups = users.includes(user) ? [...others, groupid] : others
        return changeTo(
          config,
          'user',
          user,
          withEdits(config.user.get(user) ?? null, { groups: groups.join() || null }),
        )
      }),
      checks: listChecks(
        !config.group.has(groupid) && missingEntryCheck(groupResource, groupid),
        users.filter((user) => !config.user.has(user)).map((user) => missingEntryCheck(userResource, user)),
      ),
    }
  },
  stepOptions: ({ users = [] }, _, { members }) => ({
    change: [{ what: 'users', from: members.join() || null, to: users.join() || null }],
  }),
  permissions: [{ privilege: 'User.Modify' }],
})
