import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import * as z from 'zod'
import { block, warn } from '../../define-runbook.ts'
import type { NodeLiveness, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'

export const nodeName = z.string().regex(/^[A-Za-z0-9][A-Za-z0-9-]{0,62}$/)

/** Whether nothing shows that a node, as the cluster knows it, is still running. */
export const seemsOff = (life: NodeLiveness): boolean => life === 'silent' || life === 'reinstalled'

/**
 * Whether a node is off. A missing answer is no proof: a user has to confirm it by typing the node's name, and until
 * then nothing happens that could give one disk two writers. A node that answers is certainly on, whatever was typed.
 */
export function nodeOffCheck(node: string, life: NodeLiveness): RunCheck {
  if (life === 'silent') return warn('off', say('off.silent', { node }))
  if (life === 'reinstalled') return warn('off', say('off.reinstalled', { node }))
  return block('off', say(life === 'online' ? 'off.online' : 'off.answers', { node }))
}

/** Checks that the nodes are still off, right before each write that depends on that. */
export async function nodeBackReason(pve: PveReader, nodes: readonly string[]): Promise<TranslatableMessage | null> {
  for (const node of nodes) {
    const life = await pve.node.liveness(node)
    if (!seemsOff(life)) return say(life === 'online' ? 'off.back' : 'off.back-alone', { node })
  }
  return null
}

/** The declaration that nodes are off, shown above the field in which the user types their names. */
export const nodesOffDeclaration = (
  nodes: readonly string[],
  life?: NodeLiveness,
): { text: string; says: TranslatableMessage } => ({
  text: nodes.join(' '),
  says: say(life === 'reinstalled' ? 'off.declare-reinstalled' : 'off.declare', {
    nodes: nodes.join(', '),
    count: nodes.length,
  }),
})

/** Ends a long wait that needs this node, when the node has failed. */
export async function nodeFailedReason(pve: PveReader, node: string): Promise<TranslatableMessage | null> {
  if ((await pve.cluster.nodes()).some(({ name, isMember }) => name === node && isMember)) return null
  return seemsOff(await pve.node.liveness(node)) ? say('engine.node-offline', { node }) : null
}
