import { z } from 'zod'
import { containerAccessKinds, sshSetupActions } from '../ssh-setup.ts'
import { ChannelState } from './channel.ts'

export const SshScriptFeature = z
  .enum([
    'repairs',
    'container-updates',
    'update-checks',
    'interrupted-updates',
    'space',
    'node-files',
    'scrub',
    'container-inspection',
    'attachments',
    'zfs-details',
    'applications',
  ])
  .describe('Something that a release has added to the script on the nodes.')
export type SshScriptFeature = z.infer<typeof SshScriptFeature>

export const SshSetupPlan = z
  .object({
    action: z.enum(sshSetupActions),
    nodes: z.array(
      z.object({
        node: z.string(),
        host: z.string(),
        state: ChannelState,
        isOffline: z.boolean(),
        isNeeded: z.boolean().describe('The node is not yet in the state that the action leads to.'),
        isTarget: z.boolean().describe('The command changes this node.'),
        containerAccess: z
          .array(z.enum(containerAccessKinds))
          .nullable()
          .describe('What is enabled inside containers now; null if the node could not be asked.'),
      }),
    ),
    adds: z.array(SshScriptFeature).describe('What the outdated scripts among the targets lack.'),
    terminal: z
      .object({
        node: z.string(),
        command: z.string().describe('Only works in the terminal of `openSshSetup`, which sends it the script.'),
        downloadCommand: z
          .string()
          .nullable()
          .describe('The same for any other root shell; null if Steward knows no address that nodes can reach.'),
      })
      .nullable()
      .describe('null if there is nothing to do, or no node to do it on.'),
  })
  .describe('How one command installs, updates or removes SSH access on several nodes.')
export type SshSetupPlan = z.infer<typeof SshSetupPlan>

export const SshSetupResult = z.object({
  nodes: z
    .array(
      z.object({
        node: z.string(),
        outcome: z
          .enum(['done', 'script-failed', 'host-key-changed', 'test-failed'])
          .describe('`script-failed` includes a node that the script did not reach.'),
        message: z.string().describe('The last output of the script, or the error of the test; untrusted input.'),
        isUntested: z
          .boolean()
          .optional()
          .describe('The script has reported the removal, but Steward could not connect to try its key.'),
      }),
    )
    .describe('Empty if the command has not been run.'),
})
export type SshSetupResult = z.infer<typeof SshSetupResult>
