import { useRouter } from '@tanstack/react-router';
import { Copy } from 'lucide-react';
import { useFeedLineTexts } from '../../shared/activity/feed/feed-line.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { copyText } from '../../shared/ui/output/copy.ts';
import { linkTo } from './election-list.tsx';
import { useFailoverTexts } from './en.ts';
import { type IncidentDescription, incidentMarkdown } from './incident-markdown.ts';
import type { IncidentTime } from './incident-time.ts';
import { useOutageClients } from './use-outage-clients.ts';

interface CopyIncidentProps {
  readonly label: string;
  readonly time: IncidentTime;
  readonly description: IncidentDescription;
}

/** Copies the shown incident as Markdown. */
export function CopyIncident({ label, time, description }: CopyIncidentProps) {
  const texts = useFeedLineTexts();
  const tFailover = useFailoverTexts();
  const router = useRouter();
  const { clients } = useOutageClients(time);
  const copy = (): void => {
    if (clients === undefined) return;
    const link = new URL(router.buildLocation(linkTo(time.id)).publicHref, location.href).href;
    const markdown = incidentMarkdown({ label, ...description, clients, link }, texts, tFailover);
    void copyText(markdown, tFailover('markdown.copied'));
  };
  return (
    <Button disabled={clients === undefined} onClick={copy}>
      <Copy size={14} />
      {tFailover('markdown')}
    </Button>
  );
}
