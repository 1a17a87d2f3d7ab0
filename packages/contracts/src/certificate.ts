/** `crt` for most systems, `mobileconfig` for Apple's. */
export const rootFiles = ['crt', 'pem', 'mobileconfig'] as const
export type RootFile = (typeof rootFiles)[number]
export const rootFilePath = (kind: RootFile) => `/api/certificate/steward-root.${kind}`
