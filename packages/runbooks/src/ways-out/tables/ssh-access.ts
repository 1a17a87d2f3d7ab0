import type { RunMessageKey } from '../../say.ts'
import { page, type Offers } from '../builders.ts'

const setUp: Offers = [page('ssh-access')]
const withContainerTests: Offers = [page('ssh-container-tests')]
const withContainerUpdates: Offers = [page('ssh-container-updates')]

/** Checks that SSH access would resolve. They offer it also as warnings. */
export const sshAccess = {
  'application.not-enabled': [page('ssh-container-applications')],
  'attach.source-unchecked': setUp,
  'attach.untested-ssh': withContainerTests,
  'attach.untested-switch': withContainerTests,
  'guest-update.no-ssh': withContainerUpdates,
  'guest-update.not-enabled': withContainerUpdates,
  'guest-update.old-dispatcher': withContainerUpdates,
  'power.paths-unchecked': setUp,
  'snippet.agent-manual': setUp,
  'snippet.manual': setUp,
  'unprivileged.uncompared': withContainerUpdates,
  'update.by-hand': setUp,
} satisfies Partial<Record<RunMessageKey, Offers>>
