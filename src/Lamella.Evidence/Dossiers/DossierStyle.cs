namespace Lamella.Evidence;

/// <summary>The dossier's own styles, added to those of reports. They contain no character that XML would escape.</summary>
internal static class DossierStyle
{
    public const string Css = """
        body{font-size:1rem;line-height:1.5}
        main{counter-reset:part}
        h1{font-size:clamp(1.6rem,4vw,2.1rem)}
        h2{counter-increment:part;margin:2.1rem 0 .6rem;padding-top:.7rem;font-size:1.25rem}
        h2::before{content:counter(part) '. '}
        main p,.risks dd{max-width:none}
        .table{margin:.8rem 0}
        td,tbody th,thead th{white-space:normal;text-align:left}
        td.figure,thead th:nth-child(3){white-space:nowrap}
        tbody th{width:9.5rem;padding-right:1rem;font-weight:650;overflow-wrap:anywhere}
        .wide tbody th{width:8rem}
        .wide td:nth-child(4){width:15%}
        .wide td:nth-child(5){width:19%}
        .facts tbody th{width:13rem}
        .facts td{overflow-wrap:anywhere}
        #retention tbody th,#hospital tbody th{width:14rem}
        .badge{display:inline-block;padding:.02rem .55rem;border-radius:1rem;font-weight:650;white-space:nowrap;background:var(--panel)}
        .badge.on{background:var(--good);color:var(--goodink)}
        .badge.none{background:var(--bad);color:var(--badink)}
        .badge.off{background:var(--warn);color:var(--warnink)}
        .seen{margin:.6rem 0;padding:.7rem 1rem;border-left:.35rem solid var(--badink);background:var(--bad);font-weight:650}
        .fields{margin:.25rem 0 .1rem;padding:0;list-style:none;columns:15rem 2;column-gap:1.5rem;color:var(--soft)}
        .fields li{margin:.05rem 0;break-inside:avoid;max-width:none}
        .fields code{color:var(--ink);font:.8rem/1.4 ui-monospace,'DejaVu Sans Mono',Consolas,monospace;overflow-wrap:anywhere}
        .fields .use{font-style:italic}
        .risks dt{margin-top:.7rem;font:700 .95rem/1.4 var(--sans)}
        .risks dd{margin:.1rem 0 0;font-size:.95rem}
        .opening h2{counter-increment:none}.opening h2::before{content:none}
        .opening .facts tbody th{width:10rem}.opening .facts .caption{display:none}
        #brief{font-family:var(--sans)}
        #brief .risk{margin:1.2rem 0;padding:.8rem 1rem;border:2px solid;border-radius:.4rem;background:var(--warn);color:var(--warnink)}
        #brief .grave{background:var(--bad);color:var(--badink)}
        #brief h2,#brief p{margin:.2rem 0;padding:0;border:0;color:inherit}
        #brief dl{display:block}
        #brief dl div{display:grid;grid-template-columns:9.5rem 1fr;gap:0 1.2rem;padding:.7rem 0;border-bottom:1px solid var(--rule)}
        #brief dt{margin:0;font-weight:650}#brief dd{margin:0;overflow-wrap:anywhere}
        .choices{margin:.3rem 0;padding:0;list-style:none;font:.875rem/1.45 var(--sans)}
        main .choices li{max-width:none;margin:.2rem 0;padding-left:1.4em;text-indent:-1.4em}
        .choices li::before{content:'';display:inline-block;width:.85em;height:.85em;margin-right:.55em;border:1px solid var(--ink)}
        main .fill{margin-top:1.1rem;border-bottom:1px solid var(--soft);font:.85rem/1.6 var(--sans);color:var(--soft)}
        main nav{margin-top:3rem;padding:0}
        .sign{display:grid;grid-template-columns:1fr 1fr;gap:3rem 2rem;margin-top:3.25rem;font:.85rem/1.4 var(--sans);color:var(--soft)}
        .sign div{border-top:1px solid var(--ink);padding-top:.3rem}
        .blank{height:9rem;border:1px solid var(--rule);border-radius:.3rem;padding:.4rem .7rem;font:.85rem/1.4 var(--sans);
        color:var(--soft)}
        @media screen and (max-width:44rem){thead{display:none}tr{display:block;padding:.55rem 0;border-bottom:1px solid var(--rule)}
        td,tbody th,.wide tbody th,.facts tbody th,#retention tbody th,#hospital tbody th,.wide td:nth-child(n){display:block;width:auto;
        padding:.1rem 0;border:0}.opening .facts tbody th{width:auto}#brief dl div{display:block}}
        @page{size:A4;margin:15mm}
        @media print{body{font-size:9.5pt;line-height:1.4}h1{font-size:19pt}h2{margin-top:1.2rem;font-size:12.5pt}header{padding-top:0}
        table{font-size:8.2pt}.caption,.small,.blank,.sign,footer{font-size:8.2pt}
        .fields code{font-size:7.6pt}.caption,thead,section p{break-after:avoid}.sign,.blank,.risks div,.seen{break-inside:avoid}
        #opinion{break-inside:avoid}tbody th{width:7rem}.facts tbody th{width:10rem}#retention tbody th,#hospital tbody th{width:12rem}
        #brief{break-after:page;font-size:10.5pt;line-height:1.45}#measured{break-inside:avoid}
        .opening{break-after:page}.opening h2{margin:.7rem 0 .2rem;padding-top:.4rem}.opening .table{margin:.2rem 0}
        .opening .facts tbody th{width:7.5rem}.opening td,.opening th{padding-top:.22rem;padding-bottom:.22rem}
        .choices,main .fill,.notice{font-size:8.2pt}.notice{margin:.4rem 0;padding:.3rem .6rem}
        .blank{height:5rem}.sign{gap:2.4rem 2rem;margin-top:2.6rem}}
        """;
}
