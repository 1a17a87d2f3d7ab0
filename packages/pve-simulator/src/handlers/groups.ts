import type { ApiCall, Handlers } from '../protocol/context.ts'
import { serverError } from '../protocol/errors.ts'
import { requireWritableUserConfig } from './access.ts'

async function groupToChange(call: ApiCall, verb: 'create' | 'update' | 'delete'): Promise<string> {
  const id = call.needed('groupid')
  await requireWritableUserConfig(call, `${verb} group failed`)
  const exists = call.world.access.groups.has(id)
  if (exists === (verb === 'create'))
    throw serverError(`${verb} group failed: group '${id}' ${exists ? 'already exists' : 'does not exist'}`)
  return id
}

const save =
  (verb: 'create' | 'update') =>
  async (call: ApiCall): Promise<null> => {
    const id = await groupToChange(call, verb)
    const { groups } = call.world.access
    groups.set(id, { comment: call.text('comment') ?? groups.get(id)?.comment })
    return null
  }

async function remove(call: ApiCall): Promise<null> {
  const id = await groupToChange(call, 'delete')
  const { access } = call.world
  access.groups.delete(id)
  for (const user of access.users.values()) user.groups.delete(id)
  access.acl = access.acl.filter(({ type, ugid }) => type !== 'group' || ugid !== id)
  access.changed()
  return null
}

export const groupHandlers: Handlers = {
  'GET /access/groups': (call) =>
    [...call.world.access.groups]
      .filter(([id]) => call.may(`/access/groups/${id}`, 'User.Modify', 'Sys.Audit', 'Group.Allocate'))
      .map(([groupid, { comment }]) => ({
        groupid,
        users: [...call.world.access.users.values()]
          .flatMap((user) => (user.groups.has(groupid) ? user.id : []))
          .join(),
        ...(comment && { comment }),
      })),
  'POST /access/groups': save('create'),
  'PUT /access/groups/{groupid}': save('update'),
  'DELETE /access/groups/{groupid}': remove,
}
