/** A webhook target as PVE stores it. PVE never returns the values of `secrets`. */
export interface Webhook {
  readonly name: string
  readonly url: string
  readonly method: string
  readonly body: string
  readonly headers: Readonly<Record<string, string>>
  readonly secrets: Readonly<Record<string, string>>
  readonly comment: string | undefined
  readonly disable: boolean
}

export interface Matcher {
  readonly name: string
  readonly targets: readonly string[]
  readonly comment: string | undefined
  readonly disable: boolean
}
