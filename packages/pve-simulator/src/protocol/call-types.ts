/** A parameter in PVE's schema, reduced to the rules by which a value can be refused. */
export interface ParamSchema {
  readonly type: string
  readonly optional?: boolean
  readonly minimum?: number
  readonly maximum?: number
  readonly minLength?: number
  readonly maxLength?: number
  readonly pattern?: string
  readonly enum?: readonly (string | number)[]
  readonly requires?: string
  readonly format?: string
  /** The fields of a property string (`key=value,key=value`). */
  readonly properties?: Readonly<Record<string, ParamSchema>>
  readonly items?: ParamSchema
  readonly default_key?: number
  readonly alias?: string
}

/** A permission rule in PVE's form: nested lists that begin with the name of a test. */
export type PermissionRule = string | number | readonly PermissionRule[]

export interface CallSchema {
  /**
   * Maps each parameter name to its schema, or to its index in the shared pool of parameters. `net[n]` stands for net0, net1 and so on.
   */
  readonly params: Readonly<Record<string, number | ParamSchema>>
  /** `all`: every user; `world`: no sign-in is needed. Without this and `check`, only root@pam's ticket is accepted. */
  readonly user?: string
  readonly check?: PermissionRule
  /** Whether the call runs as root in pvedaemon, and so needs one of its three workers. */
  readonly protected?: boolean
  /** Whether the call is forwarded to the node named in the path. */
  readonly proxied?: boolean
  readonly ticketOnly?: boolean
  readonly open?: boolean
}

export type CallTable = Readonly<Record<string, CallSchema>>
