export const sshSetupActions = ['install', 'remove'] as const
export type SshSetupAction = (typeof sshSetupActions)[number]

/** What Steward's key may do inside containers. Root enables each one separately on the node. */
export const containerAccessKinds = ['updates', 'inspection', 'tests', 'applications'] as const
export type ContainerAccess = (typeof containerAccessKinds)[number]

/** A kind that is left out stays as it is. */
export type ContainerAccessChange = Partial<Record<ContainerAccess, boolean>>

export const sshScriptPath = '/api/ssh-access.sh'
