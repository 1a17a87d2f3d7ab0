/** Proof that the user may point a cluster's connection at another address. */
export type TrustProof = { password: string; otp?: string | undefined } | { code: string }
