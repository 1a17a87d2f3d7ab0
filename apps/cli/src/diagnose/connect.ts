import {
  createApi,
  createTransport,
  probeCertificate,
  PveError,
  type PveApi,
  type PveEndpoint,
  type PveTransport,
} from '@steward/pve-client'
import { divideTransport } from '@steward/bff/divide-requests'
import { createHangGuard } from '@steward/bff/hang-guard'
import { DiagnoseError, type DiagnoseOptions } from './options.ts'
import { toPrintableText } from '@steward/bff/printable-text'

export type PveConnection = { api: PveApi; transport: PveTransport }

/**
 * Sends a request to each address to find the name of its node. Throws DiagnoseError with advice if a certificate has
 * changed, the token is refused, or nothing answers.
 */
export async function connectToCluster({
  endpoints,
  token,
}: Pick<DiagnoseOptions, 'endpoints' | 'token'>): Promise<PveConnection> {
  const named = endpoints.map((endpoint): PveEndpoint => ({ ...endpoint, name: `${endpoint.host}:${endpoint.port}` }))
  const transport = createTransport({ endpoints: named })
  // Only one slow call per node at a time, and none after one that hung: this command must not overload a node.
  const guard = createHangGuard({ now: Date.now, known: [], save: () => undefined })
  const api = createApi(divideTransport(transport, guard).own, { kind: 'token', token })
  try {
    const answers = await Promise.all(named.map((endpoint) => askName(endpoint, api)))
    const silent = answers.every(({ failure }) => failure !== null) ? answers[0] : undefined
    if (silent?.failure) throw await explainPveError(silent.failure, silent.endpoint)
    transport.update(answers.map(({ endpoint }) => endpoint))
    return { api, transport }
  } catch (error) {
    await transport.close()
    throw error
  }
}

type Answer = { endpoint: PveEndpoint; failure: PveError | null }

/** Queries an endpoint for its node name. Some of the addresses may not respond, for example after a power cut. */
async function askName(endpoint: PveEndpoint, api: PveApi): Promise<Answer> {
  try {
    const { data } = await api.call('clusterStatus', {}, { via: endpoint.name })
    const name = data.find((row) => row.type === 'node' && row.local)?.name ?? endpoint.name
    return { endpoint: { ...endpoint, name }, failure: null }
  } catch (error) {
    if (!(error instanceof PveError)) throw error
    if (error.kind === 'certificate-changed' || error.kind === 'certificate-untrusted' || error.kind === 'unauthorized')
      throw await explainPveError(error, endpoint)
    // A token may lack permission for this call and still be able to read everything that the rules need.
    return { endpoint, failure: error.kind === 'forbidden' ? null : error }
  }
}

/** Explains an error to the user of the command. */
export async function explainPveError(error: PveError, { host, port, fingerprint }: Omit<PveEndpoint, 'name'>) {
  const where = `${host}:${port}`
  switch (error.kind) {
    case 'certificate-changed':
    case 'certificate-untrusted': {
      const offered = error.seenFingerprint ?? (await offeredBy(host, port))
      return new DiagnoseError(
        `${where} shows ${fingerprint === null ? 'a certificate that this system does not trust' : 'a certificate that differs from the pinned one'}. Nothing was sent.
  offered: ${offered}
${fingerprint === null ? '' : `  pinned:  ${fingerprint}\n`}Compare the offered one on the node itself, and pass it with --fingerprint only if they are equal:
  openssl x509 -noout -fingerprint -sha256 -in /etc/pve/local/pveproxy-ssl.pem   (or pve-ssl.pem, if there is none)`,
      )
    }
    case 'unauthorized':
      return new DiagnoseError(
        `${where} refuses the token. Check that the file holds user@realm!name=secret of a token that exists and has not expired (Datacenter, Permissions, API Tokens).`,
      )
    case 'forbidden':
      return new DiagnoseError(
        `The token may not read this cluster. Give it the role PVEAuditor on "/" (Datacenter, Permissions); with privilege separation the token itself needs it.`,
      )
    default:
      return new DiagnoseError(
        `${where} cannot be reached: ${toPrintableText(error.reason)}. Check the address, the port (8006 is usual), the node and the network.`,
      )
  }
}

const offeredBy = (host: string, port: number) =>
  probeCertificate({ host, port }).then(
    (seen) => seen.fingerprint,
    () => 'could not be read',
  )
