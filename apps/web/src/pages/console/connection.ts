import { absoluteUrlOf } from '../../api/index.ts'

export type ConnectionState = 'connecting' | 'connected' | 'closed'

export const socketAddress = (cluster: string, id: string): string =>
  absoluteUrlOf(`/api/clusters/${cluster}/consoles/${id}`).replace(/^http/, 'ws')
