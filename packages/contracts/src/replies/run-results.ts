import { z } from 'zod'

export const CreatedGuest = z
  .object({
    vmid: z.int(),
    name: z.string(),
    state: z
      .enum(['pending', 'created', 'incomplete', 'not-created', 'removed'])
      .describe('`incomplete`: its run has stopped halfway. `removed`: it was created, but no longer exists.'),
    sshKeys: z
      .array(z.string())
      .exactOptional()
      .describe('The public keys that the run has put into a container clone.'),
  })
  .describe('A guest or template that a run has created, or was meant to create.')
export type CreatedGuest = z.infer<typeof CreatedGuest>

export const GuestAccess = z
  .object({
    checkedAt: z.number(),
    node: z.string(),
    kind: z.enum(['qemu', 'lxc']),
    state: z.enum(['running', 'paused', 'stopped', 'template']),
    isBooting: z.boolean().describe('It has just started, and an expected address, SSH server or agent is missing.'),
    address: z.string().nullable(),
    whyNoAddress: z
      .enum(['disconnected', 'no-agent', 'agent-silent', 'forbidden', 'no-lease'])
      .nullable()
      .describe(
        'Why a running guest has no `address`. `no-lease`: it reports none, usually for lack of a DHCP server.',
      ),
    setupPage: z
      .object({ system: z.string(), url: z.string().nullable() })
      .nullable()
      .describe(
        'For a ready-made system that is set up in the browser. `url` is null without an address, and while its port is closed.',
      ),
    user: z.string().nullable().describe('The account that PVE has set up, if that is known.'),
    signIn: z
      .enum(['key', 'password', 'unknown'])
      .describe('`password`: no SSH key is set, and most images accept a password only at the console.'),
    keys: z.array(z.string()).describe('The comments of its SSH keys; untrusted input.'),
    answersSsh: z.boolean().describe('An SSH server at `address` has greeted Steward.'),
    refusesSsh: z.boolean().describe('The guest has answered that its SSH port is closed.'),
    agent: z.enum(['answers', 'silent']).nullable().describe('null if it was not asked.'),
    identity: z
      .object({ machineId: z.string(), hostKey: z.string() })
      .nullable()
      .describe('Hashes for comparing clones; null if the files could not be read through the agent.'),
    installer: z.string().nullable().describe('The ISO image from which a new VM is to be installed.'),
    isDiagnosed: z.boolean().describe('The rules have seen its configuration.'),
    settings: z.object({
      image: z.string().nullable(),
      isWindows: z.boolean(),
      isLinked: z.boolean(),
      cores: z.number().nullable(),
      memoryBytes: z.number().nullable(),
      disk: z.object({ storage: z.string(), bytes: z.number() }).nullable(),
      bridge: z.string().nullable(),
      hasStaticAddress: z.boolean(),
      gateway: z.string().nullable(),
      startsAtBoot: z.boolean(),
    }),
  })
  .describe('How to reach a new guest, read from PVE and from the guest at the time of the request.')
export type GuestAccess = z.infer<typeof GuestAccess>
